// A node takes over only after the old primary was fenced, lost power or stepped down.
import type { Check, ScenarioView } from '../../../check.ts'
import { evidenceOf, type ProbeReading } from '../../../checks/analysis/evidence.ts'
import { ended, faultsOf, describeFault, isPartition, type FaultTimeline } from '../../../checks/analysis/faults.ts'
import { fencingsOf, peersCutBy, describeFencing, describePeerFenced } from '../../../checks/analysis/fencings.ts'
import { conclude, finding, gap, violation, type Finding } from '../../../checks/analysis/findings.ts'
import { withoutMajority } from '../../../checks/analysis/majority.ts'
import { clockSkew } from '../../../checks/analysis/node-state.ts'
import { spansOf, takeoversIn, type Takeover } from '../../../checks/analysis/roles.ts'
import { atTime } from '../../../checks/analysis/format.ts'
import { samplingTolerances } from '../../../checks/analysis/windows.ts'
import type { Tolerance } from '../../../tolerance.ts'
import { primaries } from '../checks/readings.ts'
import { periodMs } from '../sampler/pace.ts'
import { unknownBoots } from './boots.ts'
import { losesNodes, losesThePrimary } from '../../../scenario/disruption.ts'
import { hasMajorityWithout } from '../../../checks/analysis/votes.ts'

/** The next sample may be this much later than usual, because the command takes time too. */
const lateSampleMs = 1000
/** The flight recorder syncs its file once a second, and a machine that loses power loses the rest. */
const unsyncedMs = 1000

const seenLate: Tolerance = {
  name: 'fencing-seen-late',
  allows:
    'a partitioned primary that is found to be off or rebooted only after the takeover, ' +
    'if its flight record and its answers over SSH had ended before it (on real machines, at least 1 s before)',
  reason: 'A BMC is asked only every 5 s, and a reboot shows only when the node has booted.',
}

export const fencedBeforeTakeover: Check = {
  name: 'fenced-before-takeover',
  title: 'Old primary fenced first',
  topic: 'fencing',
  judges: facts => losesThePrimary(facts) || (losesNodes(facts) && facts.affects === 'several'),
  statement: 'Another node takes over only after the old primary was fenced, lost power or stepped down.',
  bounds: [],
  tolerances: [seenLate, ...samplingTolerances],
  needs: ['fencing', 'recorder'],
  optIn: 'fencing',
  applies: view => evidenceOf(view).samples.has('flight') && fencingsOf(view).length > 0,
  unwatched: whyNoTakeoverWasDue,
  judge(view) {
    const { held, limitMs, missing, tolerated = [] } = primaries(view)
    const spans = spansOf(held, limitMs)
    const orders = takeoversIn(spans).map(takeover => orderOf(view, takeover, held.get(takeover.from.node) ?? []))
    const seen = orders.length > 0 ? orders.flatMap(order => order.seen ?? []) : describePeerFenced(view, spans)
    return conclude({
      broken: orders.flatMap(({ broken }) => broken ?? []),
      missing: [
        ...orders.flatMap(order => order.missing ?? []),
        ...missing,
        ...(orders.length + seen.length === 0
          ? [gap('occasion', 'no node took over, so the order could not be checked')]
          : []),
      ],
      tolerated: [...tolerated, ...orders.map(order => order.tolerated)],
      seen: () => finding(seen.map(({ why }) => why).join('; '), ...seen.flatMap(({ at }) => at)),
    })
  },
}

/** A fault on several nodes, such as a site, may spare the primary or leave no majority that could take over. */
function whyNoTakeoverWasDue(view: ScenarioView): string | undefined {
  const { held, limitMs, missing } = primaries(view)
  const spans = spansOf(held, limitMs)
  const hit = new Set(faultsOf(view).flatMap(({ node, effect }) => (effect === 'unharmed' ? [] : node)))
  if (hit.size === 0 || spans.length === 0 || missing.length > 0 || takeoversIn(spans).length > 0) return undefined
  if (!spans.some(({ node }) => hit.has(node))) return 'no fault hit the primary, so no node took over'
  return hit.size > 1 && withoutMajority(view).length > 0 ? 'no majority remained, so no node took over' : undefined
}

interface Order {
  seen?: Finding
  broken?: Finding
  missing?: Finding[]
  tolerated?: Tolerance
}

function orderOf(view: ScenarioView, { from, to }: Takeover, samples: ProbeReading<boolean>[]): Order {
  const { node, last } = from
  const tookAt = to.first.end + clockSkew(view)
  const took = `${to.node} took over ${atTime(to.first.t)}`
  const faults = faultsOf(view).filter(
    fault => fault.node === node && fault.effect !== 'unharmed' && fault.began <= tookAt && ended(fault) >= last.t,
  )
  const demanding = faults.find(fault => needsFencing(view, fault, to.first.t))
  const passed = (what: string, t: number): Order => ({ seen: finding(`${what}, and ${took}`, t, to.first.t) })
  const failed = (what: string): Order => ({
    broken: violation(`${node} to be fenced${demanding ? '' : ' or to step down'} before ${took}`, what, to.first.t),
  })

  if (last.t > tookAt) return failed(`it was still primary ${atTime(last.t)}`)
  const powerLoss = faults.find(({ effect }) => effect === 'off')
  const stopped = powerLoss?.mechanism === 'crash' ? 'crashed' : 'lost power'
  if (powerLoss) return passed(`${node} ${stopped} ${atTime(powerLoss.began)}`, powerLoss.began)
  const fencing = fencingsOf(view).find(one => one.node === node && one.by >= last.t)
  if (fencing && fencing.by <= tookAt) return passed(describeFencing(fencing), fencing.by)
  const beforeFencing = samples.filter(({ t }) => t >= last.t && t < (fencing?.by ?? Infinity))
  const standby = beforeFencing.find(
    ({ t, value }) => value === false && t <= Math.max(tookAt, last.end + periodMs(view, 'flight') + lateSampleMs),
  )
  if (standby && !demanding) return passed(`${node} had stepped down ${atTime(standby.t)}`, standby.t)

  const frozen = faults.find(({ effect }) => effect === 'frozen')
  if (fencing) {
    const runningAt = Math.max(fencing.after, beforeFencing.at(-1)?.t ?? -Infinity)
    if (runningAt > tookAt) return failed(`it still had power ${atTime(runningAt)}; ${describeFencing(fencing)}`)
    // A node that is frozen or broken may fall silent long before it is fenced.
    if (faults.length > 0 && faults.every(isPartition) && runningAt + lostTailMs(view) <= tookAt)
      return {
        ...passed(`${describeFencing(fencing)}, last running ${atTime(runningAt)}`, runningAt),
        tolerated: seenLate,
      }
    return { missing: [finding(`${describeFencing(fencing)}, which may be before or after ${took}`, fencing.by)] }
  }
  const unfenced = frozen ?? (standby && demanding)
  if (!unfenced)
    return { missing: [finding(`the role of ${node} is unknown between its last sample as primary and when ${took}`)] }
  const missing = unknownBoots(view, [node])
  if (missing.length > 0) return { missing }
  return failed(
    `it was never powered off or rebooted after ${describeFault(unfenced)}${standby ? ', and only stepped down' : ''}`,
  )
}

/** How much of the end of its flight record a fenced node may have lost. A container's host keeps all of it. */
function lostTailMs({ run }: ScenarioView): number {
  return run?.target?.twin === true || run?.target?.power === 'engine' ? 0 : unsyncedMs
}

/** With `always-fences`, the others cannot know that a node has stepped down if no majority can reach it. */
function needsFencing(view: ScenarioView, fault: FaultTimeline, t: number): boolean {
  if (view.run?.target?.alwaysFences !== true || ended(fault) < t) return false
  const { effect, drops } = fault
  const isTotal = isPartition(fault) && drops !== undefined && !drops.ports && !drops.networks
  return effect === 'frozen' || (isTotal && !hasMajorityWithout(view, peersCutBy(view, fault)))
}
