// Runs one scenario while the independent client writes, and compares the results.
import { join } from 'node:path'
import { readHistory, type History } from '../../harness/history/history.ts'
import type { Target } from '../../harness/target/target.ts'
import { hasResult, madeIn, readRun } from '../../reports/run-file.ts'
import { interrupted, shown } from '../stages.ts'
import { haywire } from '../steps.ts'
import type { TrueRun } from './cases.ts'
import { startClient } from './client.ts'
import { compareLoss, compareOutage, compareVerdict, type Comparison } from './compare.ts'
import type { Deployment } from './deployment.ts'
import { lossOf, outageOf, watchedUntil, type Attempt } from './figures.ts'
import { untilHealthy } from './health.ts'

export async function* runFault(
  truth: TrueRun,
  { deployment, target, file, out }: { deployment: Deployment; target: Target; file: string; out: string },
): AsyncGenerator<Comparison> {
  await untilHealthy(target)
  const client = await startClient(deployment, truth.clientEnv, join(out, 'client.log'))
  const folder = join(out, 'run')
  const options = ['--target', file, '--yes', target.name, '--out', folder]
  const { exitCode } = await shown(`${truth.scenario} on ${target.name}`)`${haywire} run ${truth.scenario} ${options}`
  interrupted.throwIfAborted()
  if (exitCode !== 0) deployment.markDamaged()
  if (!hasResult(folder)) throw new Error(`haywire run exited ${exitCode} without a result`)
  const run = readRun(folder)
  yield compareVerdict(
    { verdict: run.verdict, failures: run.scenarios.flatMap(({ failures = [] }) => failures) },
    truth,
  )

  const attempts = await client.stop()
  const history = readHistory(join(folder, 'history.jsonl'))
  const fault = history.find(event => event.type === 'fault')
  const endT = watchedUntil(history)
  if (!fault || endT === undefined) throw new Error('the run injected no fault')
  const startMs = Date.parse(run.startedAt)
  const [longest] = run.outages.toSorted((a, b) => b.ms - a.ms)
  const period = { fromMs: startMs + fault.t, toMs: startMs + endT, faulted: fault.node }
  yield compareOutage(longest, outageOf(attempts, period))

  if (!target.workload) return
  const stored = await client.read()
  const lost = madeIn(run)[0]?.lost
  yield compareLoss(
    lost ? lossOf(acknowledgedIn(history), record => lost.includes(record)) : undefined,
    lossOf(attempts, record => !stored.has(record)),
  )
}

function acknowledgedIn(history: History): Attempt[] {
  return history
    .filter(event => event.type === 'op')
    .filter(({ f, phase, key }) => f === 'write' && phase === 'ok' && key === undefined)
    .map(({ value, t }) => ({ record: String(value), ok: true, atMs: t }))
}
