// A sequence of faults, each starting some time after the previous one, possibly overlapping.
import { constantFrom, nat, noShrink, option, record, tuple, type Arbitrary } from 'fast-check'
import { z } from 'zod'
import type { Target } from '../../harness/target/target.ts'
import { isKindName, kindOf, type KindName } from './kinds.ts'
import { storedId } from '../../harness/history/stored-ids.ts'

/** The nodes' variable names in a generated scenario: the original primary, then the others in order. */
export const roles = ['holder', 'another', 'yetAnother'] as const
/**
 * The stored node number for the node that is primary once all earlier faults have ended and the cluster is healthy.
 */
export const nextPrimary = 3

const move = z.object({
  does: z.preprocess(
    name => (typeof name === 'string' ? storedId('fault', name) : name),
    z.custom<KindName>(isKindName, 'is not a fault that `explore` supports'),
  ),
  /** one of `roles`, or `nextPrimary` */
  to: z.int().min(0).max(nextPrimary),
  /** seconds after the previous fault took effect; ignored for the first fault and for one on the next primary */
  afterS: z.number(),
  forS: z.number(),
})
export const sequenceSchema = z.array(move).min(1).readonly()

export type Move = z.infer<typeof move>
export type Sequence = readonly Move[]

/** Durations in seconds: too short for the cluster to react; long enough to be noticed; long enough to settle. */
export const lengths = [3, 12, 30] as const
/** The maximum number of faults in a sequence. */
export const most = 8
/** Seconds to wait after healing a fault before the same node gets another. */
const restS = 1

/** When each fault starts and ends, in seconds after the first took effect, assuming no other delays. */
export function scheduleOf(sequence: Sequence): { move: Move; begins: number; ends: number }[] {
  let begins = 0
  let allOver = 0
  return sequence.map((move, index) => {
    if (index > 0) begins = move.to === nextPrimary ? allOver + restS : begins + move.afterS
    allOver = Math.max(allOver, begins + move.forS)
    return { move, begins, ends: begins + move.forS }
  })
}

/**
 * Drops the faults that cannot be injected. A node has one fault at a time, because a node that is off cannot be
 * isolated, and any node could be the next primary. If the cluster tolerates losing only one node, faults never
 * overlap.
 */
export function fitted(moves: readonly (Move | null)[], mayLose: Target['mayLose']): Sequence {
  return moves.reduce<Sequence>((before, move) => {
    if (!move) return before
    if (before.length === 0) return [move.to === nextPrimary ? { ...move, to: 0 } : move]
    const schedule = scheduleOf([...before, move])
    const own = schedule.at(-1)
    const mayOverlap = (other: Move): boolean =>
      other.to !== move.to &&
      mayLose !== 'one node' &&
      ![move, other].some(({ does, to }) => to === nextPrimary || kindOf(does).takesAll)
    const isFree = schedule
      .slice(0, -1)
      .every(earlier => mayOverlap(earlier.move) || earlier.ends + restS <= (own?.begins ?? 0))
    return isFree ? [...before, move] : before
  }, [])
}

/**
 * Generates sequences of the supported faults for fast-check. When shrinking, each fault can be dropped and each
 * duration can step down to the next shorter one.
 */
export function sequences(possible: readonly KindName[], nodes: number): Arbitrary<(Move | null)[]> {
  const length = nat(lengths.length - 1).map(
    index => lengths[index] ?? 1,
    value => lengths.findIndex(length => length === value),
  )
  const any = record<Move>({
    does: noShrink(constantFrom(...possible)),
    to: noShrink(constantFrom(...roles.slice(0, nodes).keys(), nextPrimary)),
    afterS: length,
    forS: length,
  })
  return tuple(...Array.from({ length: most }, () => option(any, { freq: most })))
}

/** Whether the fault is certain to hit the node that is primary at that moment. */
export function hitsPrimary({ to }: Move, index: number): boolean {
  return to === (index === 0 ? 0 : nextPrimary)
}

/** Whether the sequence contains all faults of `part`, in the same order. */
export function contains(sequence: Sequence, part: Sequence): boolean {
  let next = 0
  for (const { does, to } of sequence) {
    const wanted = part[next]
    // A fault on the original primary in `part` also matches one on a later primary in the sequence.
    if (wanted?.does === does && wanted.to === (next === 0 && to === nextPrimary ? 0 : to)) next += 1
  }
  return next === part.length
}

/** A fault that ended more than this many seconds ago no longer interacts with a new one. */
const forgottenAfterS = 60
/** A cluster has not reacted within this many seconds, so shorter faults and gaps count as separate cases. */
const undecidedS = 5

/** Lists the fault pairs that a sequence tests. A pair can overlap, follow closely or follow after a pause. */
export function encounters(sequence: Sequence): string[] {
  const schedule = scheduleOf(sequence)
  const met = schedule.flatMap(({ move, begins }, index) =>
    schedule
      .slice(0, index)
      .filter(({ ends }) => begins - ends < forgottenAfterS)
      .map(earlier => {
        const sinceS = begins - earlier.ends
        const when = sinceS <= 0 ? 'during' : sinceS <= undecidedS ? 'soon after' : 'after'
        return `${nameOf(move)} ${when} ${nameOf(earlier.move)}`
      }),
  )
  return [...new Set(met)]
}

const nameOf = ({ does, to, forS }: Move): string =>
  `${forS > undecidedS ? 'long ' : ''}${does} of ${roles[to] ?? 'next holder'}`

/** Describes a sequence: `the primary loses power for 20 s, 3 s later another node loses power for 8 s`. */
export function saySequence(sequence: Sequence): string {
  const called = ['the original primary', 'another node', 'a third node']
  return sequence
    .map(({ does, to, afterS, forS }, index) => {
      const { says, isOver } = kindOf(does)
      const who = (index > 0 || to > 0 ? called[to] : undefined) ?? 'the primary'
      const length = isOver ? '' : ` for ${forS} s`
      const what = `${who} ${says}${length}`
      if (index === 0) return what
      const before = sequence[index - 1]
      if (to === nextPrimary && before?.does === does && hitsPrimary(before, index - 1)) return `then again${length}`
      return to === nextPrimary ? `after recovery ${what}` : `${afterS} s later ${what}`
    })
    .join(', ')
}
