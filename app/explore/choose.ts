// Chooses the next sequence: first each fault by itself on the primary, where most failures are, then sequences with
// untested pairs of faults.
import { sample, shuffledSubarray, type Arbitrary } from 'fast-check'
import type { Target } from '../../harness/target/target.ts'
import type { Exploration } from './exploration.ts'
import type { KindName } from './kinds.ts'
import {
  contains,
  encounters,
  fitted,
  hitsPrimary,
  lengths,
  most,
  nextPrimary,
  scheduleOf,
  type Move,
  type Sequence,
} from './sequence.ts'

/** How many random sequences compete each turn. The one with the most untested pairs wins. */
const candidates = 200
/** The step between the seeds of two turns, so that explorations with adjacent seeds try different sequences. */
const farApart = 7919
const [shortest, , longest] = lengths
/** Each fault is tried twice by itself: too short for the cluster to react, and long enough for it to settle. */
const alone = [shortest, longest]

interface Choice extends Pick<Target, 'mayLose'> {
  record: Exploration
  possible: readonly KindName[]
  all: Arbitrary<(Move | null)[]>
}

export async function choose({ record, possible, all, mayLose }: Choice): Promise<Sequence | undefined> {
  const { seed, tried, found } = record.kept
  const inAnyOrder = shuffledSubarray([...possible], { minLength: possible.length })
  const [kinds = []] = await sample(inAnyOrder, { seed, numRuns: 1 })
  const untried = kinds.filter(kind => !wasTriedAlone(kind, record)).slice(0, most / alone.length)
  if (untried.length > 0)
    return fitted(
      untried.flatMap(does => alone.map(forS => ({ does, to: nextPrimary, afterS: shortest, forS }))),
      mayLose,
    )

  const sampled = (await sample(all, { seed: seed + tried.length * farApart, numRuns: candidates }))
    .map(moves => fitted(moves, mayLose))
    .filter(({ length }) => length > 0)
  // A known failure hides a new one of the same check, but its faults may break other checks. So every second sequence
  // avoids the known failures.
  const withoutKnown = sampled.filter(sequence => !found.some(known => contains(sequence, known.sequence)))
  return newest(tried.length % 2 === 0 && withoutKnown.length > 0 ? withoutKnown : sampled, record.seen)
}

/** If a sequence did not pass, its faults get one more try, except those already found to cause a failure. */
function wasTriedAlone(kind: KindName, { kept: { tried, found } }: Exploration): boolean {
  const isAlone = (move: Move, index: number): boolean => move.does === kind && hitsPrimary(move, index)
  const tries = tried.filter(({ sequence, verdict }) => {
    // A fault that cannot be injected ends its sequence before its long turn.
    const isLastTurn = (move: Move, index: number): boolean =>
      move.forS === longest || (verdict !== 'pass' && index === sequence.length - 1)
    return verdict !== 'interrupted' && sequence.some((move, index) => isAlone(move, index) && isLastTurn(move, index))
  })
  return (
    tries.length > 1 ||
    tries.some(({ verdict }) => verdict === 'pass') ||
    found.some(({ sequence }) => sequence.some(isAlone))
  )
}

/** Returns the sequence with the most untested fault pairs per second. */
function newest(sequences: Sequence[], seen: Map<string, number>): Sequence | undefined {
  const novelty = (sequence: Sequence): number =>
    encounters(sequence).reduce((sum, encounter) => sum + 1 / (1 + (seen.get(encounter) ?? 0)) ** 2, 0) /
    secondsOf(sequence)
  return sequences.toSorted((a, b) => novelty(b) - novelty(a))[0]
}

/** Estimates the duration on a host with two CPUs, including the twin's start and the cluster's recovery. */
function secondsOf(sequence: Sequence): number {
  const eachS = 4
  const settlesS = 15
  const aroundS = 50
  const waitsS = settlesS * sequence.filter(({ to }) => to === nextPrimary).length
  return aroundS + waitsS + eachS * sequence.length + Math.max(...scheduleOf(sequence).map(({ ends }) => ends))
}
