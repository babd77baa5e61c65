// A node that returns after a heal causes no second outage.
import { unknown, type Check } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import type { Writes } from '../../presentation.ts'
import { noOutage } from '../../scenario/scenario.ts'
import { hasEndpointSamples, unsampledProbes, type EndpointAnalysis } from '../analysis/availability.ts'
import { interruptionsOf, type ClientInterruption } from '../analysis/client-interruptions.ts'
import { ended, faultsOf } from '../analysis/faults.ts'
import { conclude, finding } from '../analysis/findings.ts'
import { gapLimitOf } from '../analysis/no-outage.ts'
import { describeWithCause, isFaultedNodesOwn, overLimit } from '../analysis/over-limit.ts'
import { watchedTooBriefly } from '../analysis/recovery.ts'
import { limitOf, missingLimit } from '../analysis/format.ts'
import { faultedNode, oneInterruption, outageTolerances, settlesMs } from '../tolerances/outages.ts'
import { always } from '../rules.ts'
import { storedId } from '../../history/stored-ids.ts'

/** `door` names the endpoints in the statement: `the VIP`. With `writes`, a write stall is an interruption too. */
export function noRecoveryOutage({
  door: endpoint,
  doors: endpoints,
  writes,
}: {
  door: string
  doors: EndpointAnalysis
  writes?: Writes
}): Check {
  return {
    name: storedId('check', 'no-recovery-outage'),
    title: 'No outage during recovery',
    topic: 'outage during recovery',
    judges: always,
    required: 'after-recovery',
    statement:
      `Once ${endpoint} has answered for ${sayMs(settlesMs)} after a heal${writes ? ' and a write has succeeded' : ''}, ` +
      'the recovery interrupts no client for longer than the limit.',
    bounds: ['recoveryGapMs', 'recoveryWatchMs'],
    tolerances: [oneInterruption, ...outageTolerances],
    applies: view => limitOf(view, 'recoveryGapMs') !== undefined && hasEndpointSamples(view, endpoints),
    judge(view) {
      const limit = gapLimitOf(view, 'recoveryGapMs')
      if (!limit) return unknown(missingLimit('recoveryGapMs'))
      const heals = faultsOf(view).filter(fault => ended(fault) < Infinity).length
      const all = interruptionsOf(view, { endpoints, writes })
        .filter(({ cause }) => cause === 'return' || cause === 'recovery')
        .map(withoutPace)
      const judged = all.filter(one => !isFaultedNodesOwn(one, noOutage.limit))
      // A write takes several round trips, so a limit that is meant for a single one is too short for it.
      const allowedMs = ({ cause, stream }: ClientInterruption): number =>
        cause === 'return' || stream.kind === 'records' ? Math.max(limit.limit, noOutage.limit) : limit.limit
      const { broken, missing } = overLimit(view, judged, one => ({
        limit: { ...limit, limit: allowedMs(one) },
        expected: `no interruption longer than ${limit.said} after recovery`,
        forbidsRefusals: true,
      }))
      const long = all.filter(({ shortestMs }) => shortestMs > limit.limit)
      return conclude({
        tolerated: [
          ...endpoints.toleratedIn(view),
          long.some(one => !judged.includes(one)) && faultedNode,
          long.some(one => judged.includes(one) && one.shortestMs <= allowedMs(one)) && oneInterruption,
        ],
        broken,
        missing: [
          ...(heals === 0 ? [finding('no fault was healed, so nothing could recover')] : []),
          ...watchedTooBriefly(view),
          ...unsampledProbes(view, endpoints, () => 'an interruption may have been missed'),
          ...missing,
        ],
        seen: () => {
          const [longest] = judged
            .filter(one => one.extent !== 'unsampled' && allowedMs(one) === limit.limit)
            .sort((a, b) => b.shortestMs - a.shortestMs)
          return finding(
            longest
              ? `the longest interruption after a heal: ${describeWithCause(view, longest)}; limit ${limit.said}`
              : `nothing interrupted clients after ${heals === 1 ? 'the heal' : `the ${heals} heals`}`,
          )
        },
      })
    },
  }
}

/** The clients' own pace is no interruption, at either end of the possible lengths. */
function withoutPace(one: ClientInterruption): ClientInterruption {
  const longestMs = one.longestMs - one.paceMs
  return { ...one, longestMs, shortestMs: Math.min(one.shortestMs, longestMs) }
}
