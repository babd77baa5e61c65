// Detects whether the test host has CPU time to spare. A shared host may be starved for minutes.
import { setTimeout as pause } from 'node:timers/promises'
import { milliseconds, type Duration } from '../time/duration.ts'
import { limited } from '../time/deadline.ts'

/** Each trial uses this much CPU time and then pauses, which takes less than a tenth of one core. */
const askedMs = 20
const pauseMs = 200

/** The largest acceptable delay of a trial: a fifth of what the shortest failover timers tolerate (T1 / 10). */
const lateAtMostMs = 100

/** How long all trials must be on time. */
const calmFor: Duration = '10s'

/**
 * Waits until the host has had no delays for 10 s. Returns false if that does not happen `within` the timeout, and
 * rejects if the signal aborts.
 */
export async function waitForIdleHost({ within, signal }: { within: Duration; signal: AbortSignal }): Promise<boolean> {
  using limit = limited(milliseconds(within), signal)
  let since = performance.now()
  while (performance.now() - since < milliseconds(calmFor)) {
    signal.throwIfAborted()
    if (limit.expired) return false
    if ((await latenessMs(limit.signal)) > lateAtMostMs) since = performance.now()
  }
  signal.throwIfAborted()
  return true
}

async function latenessMs(signal: AbortSignal): Promise<number> {
  const started = performance.now()
  const before = process.threadCpuUsage()
  let used = 0
  while (used < askedMs) {
    const { user, system } = process.threadCpuUsage(before)
    used = (user + system) / 1000
  }
  await pause(pauseMs, undefined, { signal }).catch(() => undefined)
  return performance.now() - started - askedMs - pauseMs
}
