// Tells a running scenario whether it has seen enough of its clients to go on.
import type { ScenarioView } from '../../check.ts'
import { commandOperation } from '../../history/console-commands.ts'
import { settlesMs } from '../tolerances/outages.ts'
import { shareOf } from './interruption-groups.ts'
import { evidenceOf } from './evidence.ts'
import { operationsOf } from './ledger.ts'
import { healthOf } from './phases.ts'
import { againstBaseline, fewestFailures, normalAfter } from './shares.ts'
import { hasFailed, type Attempt } from './streams.ts'
import { firstFault } from './endpoint-probes.ts'

/** Enough successes for a median, and how recent the last one must be for a fault to hit a cluster under load. */
const baseline = { successes: 5, freshMs: 1000 }

/** Whether the writes and each shared endpoint have succeeded often enough, and a write did so just now. */
export function hasBaseline(view: ScenarioView): boolean {
  const { last } = evidenceOf(view)
  const writes = writesOf(view)
  const successes = (attempts: Attempt[]): Attempt[] => attempts.filter(one => !hasFailed(one) && one.end <= last)
  return (
    [...writes, ...requestsOf(view)].every(attempts => successes(attempts).length >= baseline.successes) &&
    writes.every(attempts => successes(attempts).some(({ end }) => end >= last - baseline.freshMs))
  )
}

/**
 * Whether the latest writes and requests, all since the last fault event, fail no more often than the baseline. Without
 * a shared endpoint, clients may keep trying the faulted node, so half of their writes are enough.
 */
export function isServedNormally(view: ScenarioView): boolean {
  const since = evidenceOf(view).faults.at(-1)?.t ?? -Infinity
  const requests = requestsOf(view)
  return [...writesOf(view), ...requests].every(attempts => {
    // Successes end sooner than timeouts, so nothing counts that began after a write that is still in flight.
    const later = attempts.filter(({ t }) => t > since)
    const until =
      later.find(({ end }) => end === Infinity)?.t ?? (requests.includes(attempts) ? completeUntil(later) : Infinity)
    const done = later.filter(({ t }) => t < until)
    const from = Math.min(done.at(-normalAfter - 1)?.t ?? since, (done.at(-1)?.t ?? since) - settlesMs)
    if (from <= since) return false
    const share = shareOf(done.filter(({ t }) => t >= from))
    if (requests.length === 0) return 2 * share.failed <= share.attempts
    return againstBaseline(share, shareOf(attempts.filter(({ end }) => end < firstFault(view)))) === 'normal'
  })
}

/** A probe records a request only when it ends. While a share of them times out, the newest samples are all good. */
function completeUntil(requests: Attempt[]): number {
  const relapses = requests.filter((one, index) => hasFailed(one) && !hasFailed(requests[index - 1] ?? one))
  if (relapses.length < fewestFailures) return Infinity
  return (requests.at(-1)?.t ?? Infinity) - Math.max(...relapses.map(({ t, end }) => end - t))
}

/** The workload's writes, if it has any: the kind of operation that names a record most often. */
function writesOf(view: ScenarioView): Attempt[][] {
  const named = operationsOf(view).filter(({ f, value }) => typeof value === 'string' && f !== commandOperation.f)
  return [...Map.groupBy(named, ({ f }) => f).values()]
    .sort((a, b) => b.length - a.length)
    .slice(0, 1)
    .map(own => own.map(({ invoked, completed, error }) => ({ t: invoked, end: completed, error })))
}

function requestsOf(view: ScenarioView): Attempt[][] {
  return (healthOf(view).requests ?? []).map(samples => samples.map(({ t, end, why }) => ({ t, end, error: why })))
}
