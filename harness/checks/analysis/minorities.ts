// Which nodes had no majority, and when: all nodes if the faults left none, or one that was partitioned.
import type { ScenarioView } from '../../check.ts'
import { nodesOf } from './evidence.ts'
import { ended, faultsOf, healBegan, isPartition, type FaultTimeline } from './faults.ts'
import { faultsAndFencingsOf } from './fencings.ts'
import { withoutMajority } from './majority.ts'
import { clockSkew } from './node-state.ts'
import { answersIn, wasPrimary, type RoleSamples } from './roles.ts'
import type { TimeWindow } from './windows.ts'
import { keepsMajority } from './votes.ts'

export interface Minority extends TimeWindow {
  faults: FaultTimeline[]
  /** from this time on it certainly had no majority */
  proven: number
  /** until this time it certainly had none: the start of the heal that ended it */
  healing: number
  /** on a twin, when the node that brings the majority back had booted; otherwise `to` */
  booted: number
  /** each with the time at which it lost power or was frozen itself; Infinity if it kept running */
  nodes: { node: string; until: number }[]
  /** there was no majority elsewhere either, so every answer came from these nodes */
  isAlone: boolean
}

export function minoritiesOf(view: ScenarioView): Minority[] {
  const nodes = nodesOf(view)
  const running = (node: string, { from, to }: TimeWindow): Minority['nodes'][number] => {
    const halts = faultsAndFencingsOf(view).filter(
      fault =>
        fault.node === node && ['off', 'frozen'].includes(fault.effect) && fault.began < to && ended(fault) > from,
    )
    return { node, until: Math.min(...halts.map(provenAt)) }
  }
  const everywhere = withoutMajority(view).map(period => ({
    ...period,
    proven: Math.max(...period.faults.filter(({ began }) => began <= period.from).map(provenAt)),
    healing: Math.min(...period.faults.filter(fault => ended(fault) >= period.to).map(healBegan)),
    booted: bootedAt(view, period),
    nodes: nodes.map(node => running(node, period)),
    isAlone: true,
  }))
  const partitioned = faultsOf(view)
    .filter(fault => nodes.includes(fault.node) && leavesNoMajority(view, fault))
    .map(fault => ({ fault, from: provenAt(fault), to: ended(fault) }))
    .filter(({ from, to }) => !everywhere.some(period => period.from <= from && period.to >= to))
    .map(({ fault, from, to }) => ({
      from,
      to,
      faults: [fault],
      proven: from,
      healing: healBegan(fault),
      booted: to,
      nodes: [running(fault.node, { from, to })],
      isAlone: false,
    }))
  return [...everywhere, ...partitioned].sort((a, b) => a.from - b.from)
}

/**
 * From when on no node of the minority, or not the one named, was still primary from before. For a standby that is the
 * proof of the fault. Infinity if the samples do not show it.
 */
export function steppedDownAt(
  view: ScenarioView,
  { proven, nodes }: Minority,
  roles: RoleSamples,
  name?: string,
): number {
  const named = nodes.filter(({ node }) => node === name)
  const times = (named.length > 0 ? named : nodes).map(({ node, until }) => {
    const answers = answersIn(roles.get(node)).filter(({ end }) => end > proven)
    if (wasPrimary(roles, node, proven) === false && answers[0]?.value === false) return proven
    return Math.min(until, (answers.find(({ value }) => !value)?.end ?? Infinity) + clockSkew(view))
  })
  return Math.max(proven, ...times)
}

function leavesNoMajority(view: ScenarioView, fault: FaultTimeline): boolean {
  return isPartition(fault) && fault.drops?.ports === undefined && !keepsMajority(view, fault)
}

function provenAt({ phases, began }: FaultTimeline): number {
  return phases.proven ?? began
}

/** A node counts for the majority only once it has booted. On a real cluster its peers may see it before SSH does. */
function bootedAt(view: ScenarioView, { to, faults }: TimeWindow & { faults: FaultTimeline[] }): number {
  const switchedOn = faults.find(({ effect, phases }) => effect === 'off' && phases.healed === to)
  return view.run?.target?.twin === false ? to : (switchedOn?.phases['proven-healed'] ?? to)
}
