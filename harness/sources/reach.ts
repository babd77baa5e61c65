// Derives from the active faults which nodes can be asked.
import type { ScenarioView } from '../check.ts'
import { ended, faultsOf, type FaultTimeline } from '../checks/analysis/faults.ts'
import { fencingsOf } from '../checks/analysis/fencings.ts'
import { isDownOrStopped, sparesAny } from '../checks/analysis/losses.ts'
import { nameOf } from '../cluster.ts'
import type { Effect } from '../history/history.ts'
import { addressOf, type Target, type TargetNode } from '../target/target.ts'
import type { Reach } from './where.ts'
import { isMajority } from '../target/votes.ts'

export interface ActiveFaults {
  active: FaultTimeline[]
  effectsOn(node: string): Effect[]
  /** the nodes that were fenced during them, and may have booted without their cluster services */
  fenced: string[]
}

export function activeFaultsIn(view: ScenarioView): ActiveFaults {
  // An upgrade stays in effect until it is rolled back, but the node is healthy.
  const active = faultsOf(view).filter(fault => ended(fault) === Infinity && fault.effect !== 'upgraded')
  return {
    active,
    effectsOn: name => active.flatMap(({ node, effect }) => (node === name && effect !== 'unharmed' ? effect : [])),
    fenced: fencingsOf(view).flatMap(({ node, by }) => (active.some(({ began }) => began < by) ? node : [])),
  }
}

/** Leaves out the nodes that are off, frozen, isolated, stopped or fenced. */
export function reachIn(view: ScenarioView, target: Target): Reach {
  const { nodes } = target
  const { active, effectsOn, fenced } = activeFaultsIn(view)
  const isCut = ({ name }: TargetNode, kind: Effect, covers: (drops: FaultTimeline['drops']) => boolean): boolean =>
    active.some(({ node, effect, drops }) => node === name && effect === kind && covers(drops))
  // A node that has lost only some of its networks may still be the primary.
  const isIsolated = (node: TargetNode): boolean =>
    isCut(node, 'cut-off', drops => !sparesAny(drops?.networks, Object.keys(node.addresses)))
  const isAway = (node: TargetNode): boolean =>
    isIsolated(node) || effectsOn(node.name).some(isDownOrStopped) || fenced.includes(node.name)
  const present = nodes.filter(node => !isAway(node))
  const withoutClients = present.filter(node =>
    isCut(node, 'cut-off', drops => drops?.networks?.some(name => node.addresses[name] === addressOf(node)) ?? false),
  )
  const intact = present.filter(node => effectsOn(node.name).length === 0)
  const outvoted = present.filter(
    node =>
      isMajority(intact, target) &&
      isCut(
        node,
        'cut-apart',
        drops =>
          !sparesAny(drops?.peers, intact.map(nameOf)) && !sparesAny(drops?.networks, Object.keys(node.addresses)),
      ),
  )
  return {
    intact,
    impaired: present.filter(node => effectsOn(node.name).length > 0),
    sidelined: [...withoutClients, ...outvoted].map(nameOf),
    faults: { begun: faultsOf(view).length, activeOn: active.map(({ node }) => node) },
  }
}
