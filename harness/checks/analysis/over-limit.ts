// The rule of every outage check: an interruption fails if even its shortest length exceeds the limit, and is unknown
// if only its longest does.
import type { ScenarioView } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import type { ClientInterruption } from './client-interruptions.ts'
import { describeFault, sinceFault } from './faults.ts'
import { finding, tooLate, violation, type Finding } from './findings.ts'
import type { AppliedLimit } from './format.ts'
import { jointFaultsOf } from './joint-faults.ts'

export interface LengthRule {
  limit: AppliedLimit
  /** what a violation says was expected */
  expected: string
  /** no outage is allowed, so a refusal is a wrong result, and not merely late */
  forbidsRefusals?: boolean
}

export function overLimit(
  view: ScenarioView,
  interruptions: ClientInterruption[],
  ruleFor: (interruption: ClientInterruption) => LengthRule,
): { broken: Finding[]; missing: Finding[] } {
  const [broken, missing]: [Finding[], Finding[]] = [[], []]
  for (const one of interruptions) {
    const { from, to, servedAt, shortestMs, longestMs, isRefused } = one
    const { limit, expected, forbidsRefusals } = ruleFor(one)
    if (shortestMs > limit.limit) {
      const found = violation(expected, describeWithCause(view, one), from, to)
      const byMs = shortestMs - limit.limit
      broken.push(isRefused && forbidsRefusals ? found : tooLate({ byMs, from: servedAt, to }, found))
    } else if (longestMs > limit.limit) {
      const doubt = `an interruption of up to ${sayMs(longestMs)} may have exceeded ${limit.said}`
      missing.push(finding(`${doubt}: ${describeWithCause(view, one)}`, from, to))
    }
  }
  return { broken, missing }
}

/** The rule for a partial outage. */
export function shareIsNormalWithin(limit: AppliedLimit): LengthRule {
  return { limit, expected: `the share of failures to be normal again within ${limit.said}` }
}

/** Whether only a faulted node was away: the clients of any node waited at most `limitMs`. */
export function isFaultedNodesOwn({ othersWaitedMs = Infinity }: ClientInterruption, limitMs: number): boolean {
  return othersWaitedMs <= limitMs
}

/** `the TCP probe of vip got no answer for 8 s ± 10 ms, from 10 s to 18 s, after power-off on web-1` */
export function describeWithCause(view: ScenarioView, { cause, causedBy, from, describe }: ClientInterruption): string {
  if (cause === 'return' || cause === 'recovery') return `${describe()} (${sinceFault(view, from)})`
  const fault = jointFaultsOf(view).findLast(({ began }) => began <= causedBy)?.main
  return `${describe()}, ${fault ? `after ${describeFault(fault)}` : 'before any fault'}`
}
