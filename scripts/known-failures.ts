// `npm run known-failures`: checks that each row of docs/internals/defects.md fails the listed check, and passes
// without its planted defect. `npm run known-failures -- redis` selects one cluster.
import { readFileSync } from 'node:fs'
import { failuresIn, type KnownFailure } from './failure-table.ts'
import { script, shown } from './stages.ts'
import { haywire, setUp } from './steps.ts'
import { checksFailedIn, countScenarios, sum, type Counts } from './summary.ts'
import { displayId } from '../harness/history/stored-ids.ts'

/** Many rows share one command without a defect, which has to run only once. */
const ranHealthy = new Set<string>()

async function tryOne({ scenario, cluster, defect, check }: KnownFailure): Promise<Counts> {
  const run = (how: string[]) =>
    shown([scenario, 'on', cluster, ...how].join(' '), {
      stdout: 'pipe',
    })`${haywire} run ${scenario} --target ${cluster} ${how} --rerun 4 --json`
  const { stdout } = await run(defect === undefined ? [] : ['--defect', defect])
  const shows = checksFailedIn(stdout).includes(displayId('check', check))
  if (!shows) process.stderr.write(`expected ${check} to fail\n`)
  const counts = { passed: shows ? 1 : 0, failed: shows ? 0 : 1, skipped: 0 }
  if (defect === undefined || ranHealthy.has(`${scenario} ${cluster}`)) return counts
  ranHealthy.add(`${scenario} ${cluster}`)
  const healthy = await run([])
  return sum(counts, countScenarios(healthy.stdout, healthy.exitCode))
}

await script(async () => {
  const asked = process.argv.slice(2)
  const failures = failuresIn(readFileSync('docs/internals/defects.md', 'utf8')).filter(
    ({ cluster }) => asked.length === 0 || asked.includes(cluster),
  )
  const code = await setUp(...new Set(failures.map(({ cluster }) => cluster)))
  if (code) return { code }
  let counts: Counts = { passed: 0, failed: 0, skipped: 0 }
  for (const failure of failures) counts = sum(counts, await tryOne(failure))
  return { code: Math.min(counts.failed, 1), counts }
})
