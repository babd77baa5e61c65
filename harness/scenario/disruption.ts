// Describes what a scenario does to a cluster, in the few facts that select its checks and limits.
import { rebootName, type Effect } from '../history/vocabulary.ts'

/** The values that each key of a `Disruption` may have. */
export const disruptionValues = {
  failure: [
    'node-loss',
    'partition',
    'blips',
    'graceful-stop',
    'upgrade',
    'disk-full',
    'degraded',
    'overlapping',
    'none',
  ],
  affects: ['primary', 'standby', 'several', 'all'],
  primary: ['may-move', 'stays'],
  duringUpgrade: [true, false],
  checkSurvivors: [true, false],
} as const

type ValueOf<Key extends keyof typeof disruptionValues> = (typeof disruptionValues)[Key][number]

/** What a scenario does to the cluster. The defaults describe a primary that loses power. */
export interface Disruption {
  /**
   * What goes wrong. Default: `node-loss`.
   *
   * - `node-loss`: a node loses power or freezes.
   * - `partition`: a node keeps running, but is partitioned from its peers.
   * - `blips`: a node's links flap, too briefly for a failover.
   * - `graceful-stop`: a node is stopped or rebooted cleanly, as for maintenance.
   * - `upgrade`: a rolling upgrade, one node at a time.
   * - `disk-full`: the database's disk fills up.
   * - `degraded`: anything else, such as a killed process, latency or memory pressure. Requests may fail meanwhile.
   * - `overlapping`: several faults, where one may begin before the cluster has recovered from the last.
   * - `none`: no fault. The scenario must verify something itself, for example with `t.check()`.
   */
  failure?: ValueOf<'failure'>
  /** The nodes that the fault hits. `several` is more than one at a time, so quorum may be lost. Default: `primary`. */
  affects?: ValueOf<'affects'>
  /**
   * `stays` forbids a failover and any outage; the scenario must then call `t.expectPrimaryStays()`. It is the
   * default for `blips` and for a fault on a standby. Otherwise the default is `may-move`.
   */
  primary?: ValueOf<'primary'>
  /** The fault comes while the nodes run different versions. Default: false. */
  duringUpgrade?: boolean
  /**
   * Before a lost node returns, Haywire checks that the other nodes answer and report the loss. That takes a few
   * seconds each time; false leaves it out. A built-in product's pages are still read once for each node that fails
   * over. Default: true.
   */
  checkSurvivors?: boolean
}

/** A disruption with its defaults filled in. */
export type DisruptionFacts = Required<Disruption>

export function withDefaults({
  failure = 'node-loss',
  affects = 'primary',
  primary = affects === 'standby' || failure === 'blips' ? 'stays' : 'may-move',
  duringUpgrade = false,
  checkSurvivors = true,
}: Disruption): DisruptionFacts {
  return { failure, affects, primary, duringUpgrade, checkSurvivors }
}

/** A node is out of the other nodes' reach for long enough that they notice. */
export function losesNodes({ failure }: DisruptionFacts): boolean {
  return failure === 'node-loss' || failure === 'partition'
}

/** The primary is lost without warning, and another node has to take over. */
export function losesThePrimary(facts: DisruptionFacts): boolean {
  return losesNodes(facts) && facts.affects === 'primary' && facts.primary === 'may-move'
}

/** No node can reach a majority for a while. */
export function losesQuorum(facts: DisruptionFacts): boolean {
  return losesNodes(facts) && facts.affects === 'all'
}

/** The nodes run different versions for a while. */
export function mixesVersions({ failure, duringUpgrade }: DisruptionFacts): boolean {
  return failure === 'upgrade' || duringUpgrade
}

/** The failure that a fault with each effect is. */
export const failureOf: Record<Effect, DisruptionFacts['failure']> = {
  off: 'node-loss',
  frozen: 'node-loss',
  'cut-off': 'partition',
  'cut-apart': 'partition',
  blips: 'blips',
  stopped: 'graceful-stop',
  upgraded: 'upgrade',
  restarted: 'degraded',
  hurt: 'degraded',
  'redundancy-lost': 'degraded',
  unharmed: 'degraded',
}

/** Unlike the other faults that take a node down, a reboot does not last until the cluster has noticed the loss. */
export function failureBy(kind: string | undefined, effect: Effect): DisruptionFacts['failure'] {
  return kind === rebootName ? 'graceful-stop' : failureOf[effect]
}

/** The distinct disruptions among those that a scenario states. `none` counts only if there is no other. */
export function disruptionsOf(stated: Disruption | readonly Disruption[] = {}): DisruptionFacts[] {
  const all = [stated].flat().map(withDefaults)
  const faults = all.filter(({ failure }) => failure !== 'none')
  if (faults.length === 0) return [withDefaults({ failure: 'none' })]
  return [...new Map(faults.map(facts => [JSON.stringify(facts), facts])).values()]
}

export const faultDespiteNone = "the scenario injects a fault, but its `disruption` says { failure: 'none' }."
