// The default limits of a generic cluster. Its target, test plan or preset has to limit the outage.
// What must never happen has a limit of zero.
import { briefFaultMs } from '../../checks/tolerances/outages.ts'
import { atLeast } from '../../time/duration.ts'
import {
  eventualRecovery,
  limitsFor,
  noMoment,
  nobodyStates,
  noOutage,
  defaultTimeoutMs,
  stated,
  type ScenarioLimit,
  type TargetLimits,
} from '../../scenario/scenario.ts'

const unstated: ScenarioLimit = { limit: defaultTimeoutMs, source: nobodyStates }

export const limits = {
  outageMs: unstated,
  recoveryGapMs: stated(noOutage),
  writeStallMs: unstated,
  convergenceMs: eventualRecovery,
  giveUpMs: unstated,
  toldMs: unstated,
  stepDownMs: stated({ limit: 0, source: 'two primaries are a split brain if both can act' }),
  /** for a node that was frozen */
  letGoMs: { ...noMoment, real: noMoment },
  loadPerSecond: { limit: 1, source: 'a lower write rate would prove little' },
  hostLateMs: { limit: 1000, source: 'ten times the interval between two samples of an endpoint' },
  diskGrowthMb: { limit: 2000, source: 'an hour of normal writes, plus a few MiB a minute for the flight recorder' },
} satisfies Record<string, ScenarioLimit>

/** The longest gap in reads when a standby is lost. */
export const readGap: ScenarioLimit = stated(noOutage)
/** The same for writes. A cluster that waits for a synchronous standby says for how long in `writeStallMs`. */
export const writeGap: ScenarioLimit = stated({
  limit: noOutage.limit,
  source: 'no outage is allowed; set this limit if writes are meant to wait for a synchronous standby',
})

/** The time to notice a lost node, unless `limits.demotion` states it. Scenarios keep a fault for longer. */
export const usualNoticeMs = briefFaultMs

/** How much longer than its limit a wait lasts, in ms. The checks judge whether the limit was met. */
const slackMs = 10_000

export function timeoutsFor(target: TargetLimits) {
  const { outageMs = 0, convergenceMs = 0, stepDownMs = 0, letGoMs = 0 } = limitsFor({ bounds: limits }, target).bounds
  const noticeMs = Math.max(target.bounds.giveUpMs ?? 0, target.bounds.toldMs ?? 0)
  return {
    held: atLeast('30s', outageMs + slackMs),
    /** without a limit of their own, writes have the outage limit */
    writing: atLeast('30s', (target.bounds.writeStallMs ?? outageMs) + slackMs),
    whole: atLeast('30s', convergenceMs + slackMs),
    /** for a node that has to catch up before it serves */
    rejoined: atLeast('30s', Math.max(outageMs, convergenceMs) + slackMs),
    /** for users' scenarios: two primaries for this long are a split brain, whatever the target file tolerates */
    twoPrimaries: atLeast('30s', Math.max(stepDownMs, letGoMs) + slackMs),
    /** most clusters detect a dead node by then; a slower one says so in `limits.demotion` */
    noticed: atLeast('30s', noticeMs + slackMs),
  }
}
