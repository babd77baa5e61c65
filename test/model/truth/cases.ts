// Draws a case from a seed. The first value of each choice is the simplest, and a failing case shrinks towards it.
import {
  boolean,
  constantFrom,
  integer,
  nat,
  noShrink,
  record,
  sample,
  unbiased,
  type Arbitrary,
  type UniversalPlugin,
} from 'fast-check'
import { longestOutageMs, type Case } from '../case.ts'
import type { Defect, DefectKind } from '../cluster/defects.ts'
import type { Phase } from '../cluster/episode.ts'
import type { Topology } from '../cluster/topology.ts'
import { confirmationMs, earliestMs, fullWatchMs, promises } from './promises.ts'
import { hasTrait, scenarioIds, topologiesFor } from './scenarios.ts'

/** Picks from a list that depends on other choices. */
const index = noShrink(nat(9999))
const oneIn = (count: number): Arbitrary<boolean> => nat(count - 1).map(drawn => drawn === count - 1)

const choices = record({
  seed: index,
  scenario: index,
  topology: index,
  endpoints: constantFrom('shared', 'per-node'),
  // From 1 s to 5 min. Half are under 5 s, because a run's CPU time grows with its length.
  failoverMs: nat(40).map(step => 100 * Math.round(10 * 300 ** ((step / 40) ** 2))),
  bootMs: constantFrom(2000, 4000, 9000, 25_000),
  rejoinMs: constantFrom(500, 1000, 3000, 8000, 40_000),
  noise: record({
    statusMs: constantFrom(5, 20, 50, 300, 1000),
    jitterMs: constantFrom(0, 20, 200),
    flickers: oneIn(4),
    reconnects: oneIn(4),
    restartsToRejoin: oneIn(4),
  }),
  hasLimits: boolean(),
  strict: oneIn(5),
  followsAnother: oneIn(12),
  isInterrupted: oneIn(10),
  interruptAtMs: noShrink(integer({ min: 0, max: 70_000 })),
  isCorrect: noShrink(oneIn(3)),
  defect: record({
    kind: index,
    phase: index,
    node: nat(2),
    /** its place in the time that Haywire watches */
    lateness: constantFrom(0, 0.25, 0.5, 0.75, 1),
    extraMs: constantFrom(Infinity, 0, 3000, 15_000),
    turn: constantFrom(undefined, undefined, undefined, 0, 1),
  }),
  claims: constantFrom('refusing', 'blocking', 'read-only-successor'),
  hasStaleClaims: oneIn(6),
})

type Choices = typeof choices extends Arbitrary<infer Drawn> ? Drawn : never

export const cases: Arbitrary<Case> = choices.map(drawn => {
  const correct = drawn.hasStaleClaims ? withStaleClaims(correctCase(drawn, deposes), drawn) : correctCase(drawn)
  if (drawn.isInterrupted) return { ...correct, interruptAtMs: drawn.interruptAtMs }
  return drawn.isCorrect ? correct : defectiveCase(drawn)
})

/** The options with which fast-check draws the one case of a seed. */
export function drawing(seed: number): { seed: number; numRuns: number; plugins: UniversalPlugin[] } {
  return { seed, numRuns: 1, plugins: [unbiased()] }
}

export async function caseOf(seed: number): Promise<Case> {
  return pick(await sample<Case>(cases, drawing(seed)), 0)
}

function correctCase(drawn: Choices, fits: (scenario: string, topology: Topology) => boolean = () => true): Case {
  const { seed, endpoints, failoverMs, bootMs, rejoinMs, noise, strict, hasLimits } = drawn
  const fitting = (id: string): Topology[] => topologiesFor(id).filter(topology => fits(id, topology))
  const scenario = pick(
    scenarioIds.filter(id => fitting(id).length > 0),
    drawn.scenario,
  )
  // A cluster that is slower to step down has to state `limits.demotion` (docs/reference/timing.md).
  const demotionMs = Math.min(failoverMs / 2, hasLimits ? Infinity : 20_000)
  const slackMs = 3000 + 8 * noise.statusMs
  const limits = {
    outage: failoverMs + slackMs + (hasTrait(scenario, 'cold-start') ? bootMs : 0),
    demotion: demotionMs + slackMs,
    convergence: bootMs + Math.max(rejoinMs, noise.restartsToRejoin ? 8000 : 0) + slackMs,
  }
  const isSecond = drawn.followsAnother && scenario.startsWith('any/') && scenario !== 'any/primary-power-loss'
  return {
    seed,
    scenarios: isSecond ? ['any/primary-power-loss', scenario] : [scenario],
    topology: pick(fitting(scenario), drawn.topology),
    endpoints,
    timing: { failoverMs, demotionMs, bootMs, rejoinMs },
    noise: { ...noise },
    limits: hasLimits ? limits : { outage: Math.max(limits.outage, longestOutageMs) },
    strict,
  }
}

function deposes(scenario: string, topology: Topology): boolean {
  return hasTrait(scenario, 'deposes') && (topology === 'three-nodes' || topology === 'witness')
}

/** The target file then promises no step-down. */
function withStaleClaims({ limits: { demotion: _, ...limits }, ...given }: Case, { claims }: Choices): Case {
  return { ...given, limits, claims, guarantees: ['no-automatic-failback'] }
}

/** The defect is drawn first, and then a scenario and a cluster in which it can occur. */
function defectiveCase(drawn: Choices): Case {
  const kind = pick(Object.keys(promises) as DefectKind[], drawn.defect.kind)
  const { phases, needs, on, shape, needsStaleClaims, endpoints = drawn.endpoints } = promises[kind]
  const phase = pick(phases, drawn.defect.phase)
  const hasLimits = drawn.hasLimits || shape === 'outage' || shape === 'convergence'
  const rejoinMs = phase === 'rejoining' && phases.length > 1 ? 40_000 : drawn.rejoinMs
  const fits = (scenario: string, topology: Topology): boolean =>
    (!on || on.includes(topology)) &&
    (!needs || hasTrait(scenario, needs)) &&
    (phase !== 'degraded' || hasTrait(scenario, 'hold') || hasTrait(scenario, 'partition')) &&
    (phase !== 'rejoining' || hasTrait(scenario, 'return'))
  const correct = correctCase({ ...drawn, endpoints, hasLimits, rejoinMs }, fits)
  // In the model, a write that is blocked stays so, even if the node begins to commit.
  const given = needsStaleClaims ? withStaleClaims(correct, { ...drawn, claims: 'refusing' }) : correct
  return { ...given, defect: defectIn(given, { ...drawn.defect, kind, phase }) }
}

function defectIn(
  given: Case,
  {
    kind,
    phase,
    node,
    lateness,
    extraMs,
    turn,
  }: Omit<Choices['defect'], 'kind' | 'phase'> & { kind: DefectKind; phase: Phase },
): Defect {
  const { shape } = promises[kind]
  const isInOneTurn = turn !== undefined && given.scenarios.some(id => hasTrait(id, 'repeats'))
  const defect = { kind, phase, node, afterMs: 0, ...(isInOneTurn && { turn }) }
  if (shape === 'stuck') return defect
  const [neededMs, firstMs] = [confirmationMs(kind, given), earliestMs(defect, given)]
  const length = extraMs < Infinity && shape !== 'event' && shape !== 'share' && { lengthMs: neededMs + extraMs }
  if (shape === 'outage' || shape === 'convergence') return { ...defect, ...length }
  const roomMs = Math.max(0, fullWatchMs - firstMs - Math.max(neededMs, 5000))
  return { ...defect, afterMs: firstMs + lateness * roomMs, ...length }
}

function pick<Item>(items: readonly Item[], drawn: number): Item {
  const item = items[drawn % items.length]
  if (item === undefined) throw new Error('there is nothing to pick from')
  return item
}
