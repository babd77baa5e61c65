// `npm run demo`: sets everything up, runs an SSM failover and failback, and writes the test and acceptance reports.
import { script, shown } from './stages.ts'
import { codeOf, haywire, run, setUp } from './steps.ts'

await script(async () => {
  const unfit = await setUp('ssm-twin')
  if (unfit) return { code: unfit }
  const verdict = codeOf(await run('failover and failback', ['ssm/failover-and-failback']))
  const report = codeOf(await shown('acceptance report')`${haywire} acceptance-report latest`)
  return { code: verdict || report }
})
