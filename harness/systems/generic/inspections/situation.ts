// What the active faults have done to the cluster, and so which nodes can be asked about what.
import type { ScenarioView } from '../../../check.ts'
import { evidenceOf, nodesOf } from '../../../checks/analysis/evidence.ts'
import { stableMs } from '../../../checks/analysis/health.ts'
import { attemptsOf } from '../../../checks/analysis/ledger.ts'
import { isDown, isLoss } from '../../../checks/analysis/losses.ts'
import { minoritiesOf } from '../../../checks/analysis/minorities.ts'
import { phaseAt } from '../../../checks/analysis/phases.ts'
import { byMajority } from '../checks/endpoints.ts'
import { withoutQuorum } from '../quorum/outages.ts'
import { records } from '../writes.ts'
import { storedId } from '../../../history/stored-ids.ts'
import { activeFaultsIn } from '../../../sources/reach.ts'

export interface Situation {
  /** the nodes that no fault affects, and that belong to the majority if the cluster needs one */
  intact: string[]
  /** a fault affects them, but they run and may still be the primary */
  impaired: string[]
  /** the nodes that are lost or stopped */
  away: string[]
  /** the nodes that run and can be reached, but have no quorum */
  withoutQuorum: string[]
  hasQuorum: boolean
  /** the scenario has seen clients being served since the faults last changed */
  wasServed: boolean
  /** clients write, but no write that was sent since then has been acknowledged */
  writesStall: boolean
  /** the cluster has had time to notice the faults */
  isNoticed: boolean
}

/** A scenario holds a fault from its proof, which is recorded a moment later. */
const recordingMs = 1000

/** Undefined if no fault is active. `noticeMs` is how long the cluster may need to notice a fault. */
export function situationAt(view: ScenarioView, t: number, noticeMs: number): Situation | undefined {
  const { active, effectsOn, fenced } = activeFaultsIn(view)
  if (active.length === 0) return undefined
  const minorities = byMajority(view) ? minoritiesOf(view).filter(({ to }) => to === Infinity) : []
  const inMinority = new Set(minorities.flatMap(({ nodes }) => nodes.map(({ node }) => node)))
  const reachable = nodesOf(view).filter(
    node => !fenced.includes(node) && !effectsOn(node).some(one => isDown(one) || one === 'cut-off'),
  )
  const inMajority = reachable.filter(node => !inMinority.has(node))
  const { faults, steps } = evidenceOf(view)
  const changed = faults.at(-1)?.t ?? t
  const passed = steps.filter(step => step.t > changed && step.outcome === 'pass')
  const writes = attemptsOf(view, records)
  const phase = phaseAt(view, t)
  const hasFailedOver = phase.name === 'failed-over' && t - phase.from >= stableMs
  // Stops leave no minority, but may leave too few nodes.
  const isClosed = active.some(({ effect }) => effect === 'stopped') && withoutQuorum(view).at(-1)?.to === Infinity
  return {
    intact: inMajority.filter(node => effectsOn(node).length === 0),
    impaired: inMajority.filter(node => effectsOn(node).length > 0),
    away: nodesOf(view).filter(node => effectsOn(node).some(one => isLoss(one) || one === 'stopped')),
    withoutQuorum: reachable.filter(node => inMinority.has(node) && effectsOn(node).every(one => one === 'cut-apart')),
    hasQuorum: !minorities.some(({ isAlone }) => isAlone) && !isClosed,
    wasServed: passed.some(({ check }) => check === storedId('check', 'outage-within-limit')),
    writesStall: writes.length > 0 && !writes.some(({ invoked, outcome }) => invoked > changed && outcome === 'ok'),
    isNoticed:
      hasFailedOver || t - changed >= noticeMs - recordingMs || passed.some(({ check }) => check !== undefined),
  }
}
