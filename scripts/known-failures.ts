// `npm run known-failures`: checks that each row of docs/internals/defects.md fails the listed check, and passes
// without its planted defect. `npm run known-failures -- redis` selects one cluster.
import { join } from 'node:path'
import { stamp } from '../app/run/folder.ts'
import { inventedFailures, publishedFailures, withControls } from './qualify/failures.ts'
import { script } from './stages.ts'
import { setUp } from './steps.ts'
import { countOne, sum } from './summary.ts'

await script(async () => {
  const asked = process.argv.slice(2)
  const failures = [...publishedFailures, ...inventedFailures].filter(
    ({ twin }) => asked.length === 0 || asked.includes(twin),
  )
  const code = await setUp(...new Set(failures.map(({ twin }) => twin)))
  if (code) return { code }
  let counts = sum()
  for (const item of withControls(failures)) {
    const result = await item.run({ out: join('runs', `${stamp()}-${item.name}`) })
    counts = sum(counts, result?.counts ?? countOne(false))
  }
  return { code: Math.min(counts.failed, 1), counts }
})
