// What a mutation is, and the shapes in time with which it can change a series of samples or operations.
import type { History, HistoryEvent } from '../../../harness/history/history.ts'
import { placed, within, type Span } from '../recording.ts'
import type { Setting } from './settings.ts'
import { marginMs, type Part, type Phase, type Stretch } from './stretches.ts'

/** The verdicts that are right for each expectation. */
export const rightVerdicts = {
  fails: ['fail'],
  'does not pass': ['fail', 'inconclusive'],
  'is inconclusive': ['inconclusive'],
  'does not fail': ['pass', 'inconclusive'],
  passes: ['pass'],
}

/** Where a mutation is applied. The part `clients` has no node: it stands for the workload and for a VIP. */
export interface Place {
  history: History
  setting: Setting
  stretch: Stretch
  node: string | undefined
  part: Part | 'clients'
  /** from 0 to 1; picks the moment */
  share: number
}

export type Where = Partial<Record<Phase, Place['part'][]>>

export interface Mutation {
  name: string
  shape?: Shape
  expected: keyof typeof rightVerdicts
  where: Where
  /** undefined if the recording has nothing to change at that place */
  mutate(place: Place): History | undefined
}

/** A change to some of the events that show one fact. */
export interface Change<E extends HistoryEvent> {
  events(place: Place): E[]
  apply(chosen: E[], place: Place): History
}

export const nodes: Part[] = ['primary', 'standby', 'faulted']
export const anyone: Place['part'][] = [...nodes, 'clients']

export function during(phases: Phase[], parts = anyone): Where {
  return Object.fromEntries(phases.map(phase => [phase, parts]))
}

export const serving: Phase[] = ['failed over', 'rejoining', 'recovered']
export const always: Phase[] = ['healthy', 'failing over', 'no quorum', ...serving]

export type Shape = keyof typeof shapes
const lasting: Shape[] = ['throughout', 'relapse', 'bursts', 'to the end']

/** One mutation for each shape. */
export function shaped<E extends HistoryEvent>(
  name: string,
  change: Change<E>,
  { as = lasting, ...rule }: Pick<Mutation, 'expected' | 'where'> & { as?: Shape[] },
): Mutation[] {
  return as.map(shape => ({
    name,
    shape,
    ...rule,
    mutate(place) {
      const chosen = shapes[shape](change.events(place), place)
      return chosen.length > 0 ? change.apply(chosen, place) : undefined
    },
  }))
}

const shapes = {
  once: (events, { stretch, share }) => {
    const inner = inside(events, stretch).slice(1, -1)
    return inner.splice(Math.floor(share * inner.length), 1)
  },
  'last sample': (events, { stretch }) => inside(events, stretch).slice(-1),
  throughout: (events, { stretch }) => confirmed(inside(events, stretch)),
  relapse: (events, { stretch, share }) => {
    const middle = { from: stretch.from + 4000, to: stretch.to - 4000 }
    return confirmed(inside(inside(events, middle), placed(middle, 12_000, share)))
  },
  bursts: (events, { stretch: { from, to } }) =>
    to - from < 18_000 ? [] : confirmed(inside(events, { from, to }).filter(({ t }) => (t - from) % 9000 > 2500)),
  'until the heal': (events, { stretch: { from, to } }) =>
    to - from < 18_000 ? [] : inside(events, { from, to: to + marginMs }),
  'to the end': (events, { stretch: { from, to, isLastRound }, share }) => {
    const start = placed({ from: from + (to - from) / 5, to }, 15_000, share)
    return isLastRound ? confirmed(inside(events, { ...start, to: Infinity })) : []
  },
} satisfies Record<string, <E extends HistoryEvent>(events: E[], place: Place) => E[]>

export function inside<E extends HistoryEvent>(events: E[], span: Span): E[] {
  return events.filter(event => within(span, event))
}

/** Fewer than three events, or less time than two retransmissions of a lost packet take, could be noise. */
function confirmed<E extends HistoryEvent>(events: E[]): E[] {
  return events.length >= 3 && events.at(-1)!.t - events[0]!.t > 4500 ? events : []
}
