// A primary that is impaired, but keeps its role and one standby, gives no other standby a reason to stop replicating.
import type { ScenarioView } from '../../../check.ts'
import { evidenceOf } from '../../../checks/analysis/evidence.ts'
import { ended, sinceFault, type FaultTimeline } from '../../../checks/analysis/faults.ts'
import { faultsAndFencingsOf } from '../../../checks/analysis/fencings.ts'
import { violation, type Finding } from '../../../checks/analysis/findings.ts'
import { noticeMs } from '../../../checks/analysis/health.ts'
import { phaseAt } from '../../../checks/analysis/phases.ts'
import { primariesAt } from '../../../checks/analysis/primaries-at.ts'
import { confirmedBad, sampleOf, type Problem, type SampleRun } from '../../../checks/analysis/samples.ts'
import { fromTo } from '../../../checks/analysis/format.ts'
import { displayId } from '../../../history/stored-ids.ts'
import { sayMs } from '../../../time/duration.ts'
import type { Tolerance } from '../../../tolerance.ts'
import { wrongAt } from './direction.ts'
import { observationsIn, type Observation } from './observations.ts'

export const standbyReconnects: Tolerance = {
  name: 'standby-reconnects',
  allows:
    `a standby that does not replicate for up to ${sayMs(noticeMs)} while the primary is impaired, or that first ` +
    `notices the loss of the primary within ${sayMs(noticeMs)} of its return`,
  reason:
    'A slow primary, or a jump of its clock, can make a replication connection time out. A silent primary closes ' +
    'none. `limits.convergence` includes the reconnection.',
}

/** These leave the node's processes running, and its peers able to connect. */
const impairments = [
  'bond-link-down',
  'break-dns',
  'clock-jump',
  'disk-latency',
  'disk-traffic',
  'flap-links',
  'limit-memory',
  'throttle-cpu',
]

export function judgeWhileImpaired(view: ScenarioView): { broken: Finding[]; hasReconnected: boolean } {
  const gaps = faultsAndFencingsOf(view)
    .filter(({ fault }) => impairments.includes(displayId('fault', fault)))
    .filter(({ node, began }) => primariesAt(view, began).includes(node))
    .flatMap(fault => gapsDuring(view, fault))
  const broken = gaps
    .filter(({ from, to }) => to - from > noticeMs)
    .map(({ from, to, samples: [{ why }] }) =>
      violation(
        'every standby to keep following an impaired primary',
        `${why}, although another standby follows it (${fromTo(from, to)}, ${sinceFault(view, from)})`,
        from,
        to,
      ),
    )
  return { broken, hasReconnected: gaps.length > broken.length }
}

/**
 * Until another fault or a change of primary: a gap around the heal would otherwise pass as a slow recovery. Standbys
 * that are still rejoining are left out.
 */
function gapsDuring(view: ScenarioView, fault: FaultTimeline): SampleRun[] {
  const others = faultsAndFencingsOf(view).filter(other => other !== fault && ended(other) > fault.began)
  const to = Math.min(evidenceOf(view).last, ...others.map(({ began }) => began))
  const seen = observationsIn(view, { from: fault.began, to })
  // Standbys may let go of the old primary before it steps down.
  const handover = (seen.find(({ primary }) => primary !== fault.node)?.t ?? Infinity) - noticeMs
  // If the fault has cost all standbys their upstream, each has until the limit of the recovery.
  const end = seen.every(isFollowed) ? handover : Math.min(handover, ended(fault))
  const term = seen.filter(({ t }) => t < end)
  return [...(term[0]?.upstreams.keys() ?? [])]
    .filter(node => ['healthy', 'recovered'].includes(phaseAt(view, fault.began, node).name))
    .flatMap(node => confirmedBad(term.map(round => sampleOf(round, complaintAbout(node, round)))))
}

/** If no standby follows the primary, the fault may be the cause. It may also keep the primary from following one. */
function complaintAbout(node: string, round: Observation): Problem {
  if (round.isTwoWay && node === round.primary) return undefined
  const upstream = round.upstreams.get(node)
  return isFollowed(round) && upstream ? wrongAt(node, upstream, round) : undefined
}

function isFollowed(round: Observation): boolean {
  return [...round.upstreams].some(([node, own]) => node !== round.primary && !wrongAt(node, own, round))
}
