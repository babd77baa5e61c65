// Faults in a row, each a while after the one before, some while others last.
import { constantFrom, nat, noShrink, option, record, tuple, type Arbitrary } from 'fast-check'
import { z } from 'zod'
import type { Target } from '../../harness/target.ts'
import { isKindName, kindOf, type KindName } from './kinds.ts'

/** As a scenario calls them: the node that held the service at first, and the others in their order. */
export const roles = ['holder', 'another', 'yetAnother'] as const
/** Whichever node holds the service when all faults before are over, and the cluster is whole again; as it is stored. */
export const nextHolder = 3

const move = z.object({
  does: z.custom<KindName>(isKindName, 'is no fault that exploring does'),
  /** one of `roles`, or `nextHolder` */
  to: z.int().min(0).max(nextHolder),
  /** after the fault before it took effect, in s; the first fault and that of a next holder do not go by it */
  afterS: z.number(),
  forS: z.number(),
})
export const sequenceSchema = z.array(move).min(1).readonly()

export type Move = z.infer<typeof move>
export type Sequence = readonly Move[]

/** In s: over before the cluster has decided anything; noticed, and hardly answered; answered, and settled. */
export const lengths = [3, 12, 30] as const
/** Faults in one sequence. */
export const most = 8
/** What is undone needs a moment until the same node can be asked again, in s. */
const restS = 1

/** When each fault begins and ends, in s after the first took effect, if all else took no time. */
export function scheduleOf(sequence: Sequence): { move: Move; begins: number; ends: number }[] {
  let begins = 0
  let allOver = 0
  return sequence.map((move, index) => {
    if (index > 0) begins = move.to === nextHolder ? allOver + restS : begins + move.afterS
    allOver = Math.max(allOver, begins + move.forS)
    return { move, begins, ends: begins + move.forS }
  })
}

/**
 * What can be done of it: a node has one fault at a time, as one that is off can neither be cut off nor be asked whether it
 * is; and the next holder may be any of them. Of a cluster that may lose one node only, no two have a fault at once.
 */
export function fitted(moves: readonly (Move | null)[], mayLose: Target['mayLose']): Sequence {
  return moves.reduce<Sequence>((before, move) => {
    if (!move) return before
    if (before.length === 0) return [move.to === nextHolder ? { ...move, to: 0 } : move]
    const schedule = scheduleOf([...before, move])
    const own = schedule.at(-1)
    const mayOverlap = (other: Move): boolean =>
      other.to !== move.to &&
      mayLose !== 'one node' &&
      ![move, other].some(({ does, to }) => to === nextHolder || kindOf(does).takesAll)
    const isFree = schedule
      .slice(0, -1)
      .every(earlier => mayOverlap(earlier.move) || earlier.ends + restS <= (own?.begins ?? 0))
    return isFree ? [...before, move] : before
  }, [])
}

/**
 * All that there can be of the kinds that the target can bear, for fast-check to choose from and to shorten: any fault can
 * go by itself, and each length becomes the next shorter one.
 */
export function sequences(possible: readonly KindName[], nodes: number): Arbitrary<(Move | null)[]> {
  const length = nat(lengths.length - 1).map(
    index => lengths[index] ?? 1,
    value => lengths.findIndex(length => length === value),
  )
  const any = record<Move>({
    does: noShrink(constantFrom(...possible)),
    to: noShrink(constantFrom(...roles.slice(0, nodes).keys(), nextHolder)),
    afterS: length,
    forS: length,
  })
  return tuple(...Array.from({ length: most }, () => option(any, { freq: most })))
}

/** Whether it befalls the node that holds the service at that moment, for sure. */
export function hitsHolder({ to }: Move, index: number): boolean {
  return to === (index === 0 ? 0 : nextHolder)
}

/** Whether all faults of the part are among those of the sequence, in that order. */
export function contains(sequence: Sequence, part: Sequence): boolean {
  let next = 0
  for (const { does, to } of sequence) {
    const wanted = part[next]
    // What the first holder of a part suffers, a later one of the sequence may.
    if (wanted?.does === does && wanted.to === (next === 0 && to === nextHolder ? 0 : to)) next += 1
  }
  return next === part.length
}

/** What ended longer ago than that has left no trace that a fault could meet, in s. */
const forgottenAfterS = 60
/** What lasted no longer, or ended no longer ago, is told apart, in s: a cluster has not decided by then. */
const undecidedS = 5

/** Which fault met which other one, in force or over: a cluster that has settled is another one than one that has not. */
export function encounters(sequence: Sequence): string[] {
  const schedule = scheduleOf(sequence)
  const met = schedule.flatMap(({ move, begins }, index) =>
    schedule
      .slice(0, index)
      .filter(({ ends }) => begins - ends < forgottenAfterS)
      .map(earlier => {
        const sinceS = begins - earlier.ends
        return `${nameOf(move)} ${sinceS <= 0 ? 'during' : sinceS <= undecidedS ? 'soon after' : 'after'} ${nameOf(earlier.move)}`
      }),
  )
  return [...new Set(met)]
}

const nameOf = ({ does, to, forS }: Move): string =>
  `${forS > undecidedS ? 'long ' : ''}${does} of ${roles[to] ?? 'next holder'}`

/** What a person reads: `The holder loses power for 20 s. 3 s later another node is cut off for 8 s.` */
export function say(sequence: Sequence): string {
  const called = ['the first holder', 'another node', 'a third node']
  return sequence
    .map(({ does, to, afterS, forS }, index) => {
      const { says, isOver } = kindOf(does)
      const who = (index > 0 || to > 0 ? called[to] : undefined) ?? 'the node that holds the service'
      const length = isOver ? '' : ` for ${forS} s`
      const what = `${who} ${says}${length}`
      if (index === 0) return what
      const before = sequence[index - 1]
      if (to === nextHolder && before?.does === does && hitsHolder(before, index - 1)) return `then again${length}`
      return to === nextHolder ? `when all is well again ${what}` : `${afterS} s later ${what}`
    })
    .join(', ')
}
