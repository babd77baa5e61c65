// Which limit applies to an interruption. If a fault must not cause one at all, no limit needs to be stated.
import type { ScenarioView } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import { noOutage } from '../../scenario/scenario.ts'
import { limitOf, isStated, type AppliedLimit } from './format.ts'
import { limitName } from '../../target/limit-names.ts'

/**
 * The longest gap that the limit `name` allows. If the limit is not stated, old histories hold Haywire's 10-minute
 * timeout in its place, so this uses `noOutage`.
 */
export function gapLimitOf(view: ScenarioView, name: 'readGapMs' | 'recoveryGapMs'): AppliedLimit | undefined {
  const limit = limitOf(view, name)
  if (!limit || isStated(view, name)) return limit
  return { limit: noOutage.limit, said: `${sayMs(noOutage.limit)} (${limitName(name)}: ${noOutage.source})` }
}

/** The limit for writes: the write stall limit, or the outage limit if only that is stated. */
export function writeLimitName(view: ScenarioView): 'writeStallMs' | 'outageMs' {
  const onlyOutage = !isStated(view, 'writeStallMs') && view.bounds.outageMs !== undefined && isStated(view, 'outageMs')
  return onlyOutage ? 'outageMs' : 'writeStallMs'
}
