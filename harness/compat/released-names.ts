// Keeps scenarios working that use the names of earlier releases.
import type { ScenarioLimit, Scenario } from '../scenario/scenario.ts'
import type { ScenarioDefinition, ScenarioOptions } from '../scenario/define.ts'
import type { ScenarioContext, Upgrades } from '../scenario/context.ts'

/** How a product's scenario names its own checks and limits. */
export interface ChecksAndLimits {
  /** The ids of the checks that judge it, in addition to the product's usual ones. */
  checks?: string[]
  /** Its own limits, by name. A target file may override them. */
  limits?: Record<string, ScenarioLimit>
  /** The earlier name of `checks`. */
  promises?: string[]
  /** The earlier name of `limits`. */
  bounds?: Record<string, ScenarioLimit>
}

/** The options from which a product's scenario function makes these fields of a scenario. */
export type OptionsFor<Fields> = Omit<Fields, 'promises' | 'bounds'> & ChecksAndLimits

/** Turns options into the fields of a scenario, whichever of the two names they use. */
export function fieldsOf<Options extends ChecksAndLimits>({
  checks = [],
  limits,
  promises = [],
  bounds,
  ...rest
}: Options): Omit<Options, keyof ChecksAndLimits> & Pick<Scenario, 'promises' | 'bounds'> {
  return { ...rest, promises: [...promises, ...checks], bounds: { ...bounds, ...limits } }
}

const generic: ScenarioOptions['systems'] = ['described']

/** What each value of `befalls` stands for. */
const phrases = {
  'the holder is lost': { disruption: {} },
  'another node is lost': { disruption: { affects: 'standby' } },
  'all nodes are lost': { disruption: { affects: 'all' } },
  'the holder is cut off': { disruption: { failure: 'partition' } },
  'the holder is cut off for moments': { disruption: { failure: 'blips' } },
  "the holder's disk is full": { disruption: { failure: 'disk-full' } },
  'the holder has a greedy neighbour': { disruption: { failure: 'degraded' }, systems: generic },
  'the name server fails': { disruption: { failure: 'degraded', affects: 'all', primary: 'stays' }, systems: generic },
  'the holder is cut from the others': { disruption: { failure: 'partition' }, systems: generic },
  "the holder's services are killed": { disruption: { failure: 'degraded' }, systems: generic },
  "the holder's services hang": { disruption: { failure: 'degraded' }, systems: generic },
  'the holder is stopped in good order': { disruption: { failure: 'graceful-stop' }, systems: generic },
  'the holder is lost, and returns after the others have gone on': {
    disruption: { checkSurvivors: false },
    systems: generic,
  },
  'each node is lost as it holds the service': { disruption: { checkSurvivors: false }, systems: generic },
  'the primary is lost ten times': {
    disruption: { checkSurvivors: false },
    checks: ['last-failover-is-like-the-first'],
    systems: generic,
  },
  'its nodes are upgraded': { disruption: { failure: 'upgrade' } },
  'a node is lost during an upgrade': { disruption: { duringUpgrade: true } },
  'one fault after another': { disruption: { failure: 'overlapping' } },
} satisfies Record<string, Partial<ScenarioOptions>>

export type Befalling = keyof typeof phrases
export const befallings = Object.keys(phrases) as Befalling[]

/** A scenario's context, also under its earlier names. */
export interface AnyCluster extends ScenarioContext {
  noticed: ScenarioContext['detectionTime']
  holder: ScenarioContext['primary']
  expectStays: ScenarioContext['expectPrimaryStays']
  expectWhole: ScenarioContext['expectHealthy']
  cutFromOthers: ScenarioContext['partitionFromPeers']
  killed: ScenarioContext['killService']
  hangs: ScenarioContext['pauseService']
  stopped: ScenarioContext['stopNode']
  upgrades: Upgrades
}
export type AnyServices = AnyCluster
export type AnyUpgrades = AnyCluster

/**
 * A scenario for any cluster as a plain object.
 *
 * @deprecated Use `scenario()`.
 */
export interface AnyScenario extends Pick<Scenario, 'title' | 'needs'> {
  id: `any/${string}`
  befalls: Befalling
  body(any: AnyCluster): Promise<void>
}

export function definitionOf(released: AnyScenario): ScenarioDefinition {
  const { id, title, needs, befalls } = released
  return {
    options: { id, title, needs, ...phrases[befalls] },
    body: t => released.body(withReleasedNames(t)),
  }
}

export function withReleasedNames(t: ScenarioContext): AnyCluster {
  return {
    ...t,
    noticed: t.detectionTime,
    holder: t.primary,
    expectStays: t.expectPrimaryStays,
    expectWhole: t.expectHealthy,
    cutFromOthers: t.partitionFromPeers,
    killed: t.killService,
    hangs: t.pauseService,
    stopped: t.stopNode,
    upgrades: { inTurn: t.upgradeOrder, upgrade: t.upgrade, bringBack: t.rollBackUpgrades },
  }
}
