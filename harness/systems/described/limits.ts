// The limits that any cluster is judged by. No document says how long its failover may take, so that fails only beyond
// a limit in the target file, or if it never ends. What must not happen at all needs no such limit.
import { atLeast } from '../../time/duration.ts'
import {
  limitsFor,
  noMoment,
  nobodyStates,
  noOutage,
  defaultTimeoutMs,
  stated,
  type ScenarioLimit,
  type TargetLimits,
} from '../../scenario.ts'

const unstated: ScenarioLimit = { limit: defaultTimeoutMs, source: nobodyStates }

export const limits = {
  outageMs: unstated,
  recoveryGapMs: stated(noOutage),
  writeStallMs: unstated,
  convergenceMs: unstated,
  giveUpMs: unstated,
  toldMs: unstated,
  stepDownMs: stated({ limit: 0, source: 'two primaries are a split brain, unless the target file allows an overlap' }),
  /** of a node that was frozen */
  letGoMs: { ...noMoment, real: noMoment },
  loadPerSecond: { limit: 1, source: 'fewer records show little' },
  hostLateMs: { limit: 1000, source: 'ten times as long as lies between two looks at a door' },
  diskGrowthMb: { limit: 2000, source: 'what a server writes in an hour, and the flight recorder: some MiB a minute' },
} satisfies Record<string, ScenarioLimit>

/** Where a node that serves nobody is lost. */
export const readGap: ScenarioLimit = stated(noOutage)
/** The same for writes. A cluster that waits for a synchronous standby says for how long in `writeStallMs`. */
export const writeGap: ScenarioLimit = stated({
  limit: noOutage.limit,
  source: 'no outage is allowed; set this limit if writes are meant to wait for a synchronous standby',
})

/** By how much a wait is longer than its bound, in ms: whether it came in time is for the checks to say. */
const slackMs = 10_000

export function timeoutsFor(target: TargetLimits) {
  const { outageMs = 0, writeStallMs = 0, convergenceMs = 0 } = limitsFor({ bounds: limits }, target).bounds
  const noticeMs = Math.max(target.bounds.giveUpMs ?? 0, target.bounds.toldMs ?? 0)
  return {
    held: atLeast('30s', outageMs + slackMs),
    writing: atLeast('30s', writeStallMs + slackMs),
    whole: atLeast('30s', convergenceMs + slackMs),
    /** most clusters have given up a silent node by then; else whoever states an outage says by when */
    noticed: atLeast('30s', Math.max(target.bounds.outageMs ?? 0, noticeMs + slackMs)),
  }
}
