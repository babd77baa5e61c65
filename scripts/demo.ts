// `npm run demo`: sets everything up, runs an SSM failover and failback, writes the reports, and offers the replay.
import { script, shown } from './stages.ts'
import { codeOf, haywire, run, setUp } from './steps.ts'

await script(async () => {
  const unfit = await setUp('ssm-twin')
  if (unfit) return { code: unfit }
  const verdict = codeOf(await run('failover and failback', ['ssm/failover-and-failback']))
  const report = codeOf(await shown('acceptance report')`${haywire} acceptance-report latest`)
  // Without an acceptance report there is no run to replay. The demo must end by itself, so it starts no server.
  const next =
    report === 0 ? 'To watch this failover again in your browser, run:\n\n  npx haywire dashboard' : undefined
  return { code: verdict || report, next }
})
