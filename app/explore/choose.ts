// Which sequence is tried next: first each fault by itself on the holder, where most failures are; then those in which
// faults meet as they have not met before.
import { sample, shuffledSubarray, type Arbitrary } from 'fast-check'
import type { Target } from '../../harness/target.ts'
import type { Exploration } from './exploration.ts'
import type { KindName } from './kinds.ts'
import {
  contains,
  encounters,
  fitted,
  hitsHolder,
  lengths,
  most,
  nextHolder,
  scheduleOf,
  type Move,
  type Sequence,
} from './sequence.ts'

/** Of so many sequences the one is taken that has most of what was not seen yet. */
const candidates = 200
/** Between the seeds of two turns, so that two explorations with seeds beside each other try other sequences. */
const farApart = 7919
const [shortest, , longest] = lengths
/** By itself a fault is over before the cluster has decided anything, and then lasts until it has settled. */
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
      untried.flatMap(does => alone.map(forS => ({ does, to: nextHolder, afterS: shortest, forS }))),
      mayLose,
    )

  const sampled = (await sample(all, { seed: seed + tried.length * farApart, numRuns: candidates }))
    .map(moves => fitted(moves, mayLose))
    .filter(({ length }) => length > 0)
  // A failure that is known hides a new one of the same check, and its faults may break others: every other
  // sequence is without.
  const unspoiled = sampled.filter(sequence => !found.some(known => contains(sequence, known.sequence)))
  return newest(tried.length % 2 === 0 && unspoiled.length > 0 ? unspoiled : sampled, record.seen)
}

/** A sequence that did not pass says nothing about its faults but those that were found: the others have one more try. */
function wasTriedAlone(kind: KindName, { kept: { tried, found } }: Exploration): boolean {
  const isAlone = (move: Move, index: number): boolean => move.does === kind && hitsHolder(move, index)
  const tries = tried.filter(
    ({ sequence, verdict }) =>
      verdict !== 'interrupted' && sequence.some((move, index) => isAlone(move, index) && move.forS === longest),
  )
  return (
    tries.length > 1 ||
    tries.some(({ verdict }) => verdict === 'pass') ||
    found.some(({ sequence }) => sequence.some(isAlone))
  )
}

/** That one with most encounters that were not seen yet, for the time that it takes. */
function newest(sequences: Sequence[], seen: Map<string, number>): Sequence | undefined {
  const novelty = (sequence: Sequence): number =>
    encounters(sequence).reduce((sum, encounter) => sum + 1 / (1 + (seen.get(encounter) ?? 0)) ** 2, 0) /
    secondsOf(sequence)
  return sequences.toSorted((a, b) => novelty(b) - novelty(a))[0]
}

/** With a twin that starts, and a cluster that settles: so long it takes on a host of two processors. */
function secondsOf(sequence: Sequence): number {
  const eachS = 4
  const settlesS = 15
  const aroundS = 50
  const waitsS = settlesS * sequence.filter(({ to }) => to === nextHolder).length
  return aroundS + waitsS + eachS * sequence.length + Math.max(...scheduleOf(sequence).map(({ ends }) => ends))
}
