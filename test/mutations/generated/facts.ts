// The facts that a history shows over time, and the ways in which each can be bad or missing.
import type { HistoryEvent, OpEvent, SampleEvent } from '../../../harness/history/history.ts'
import { atEndpoints, failed, requests, withValue } from '../recording.ts'
import { replacing, roleProbes, samplesOf, succeeded, withFailedWrites, withoutRecords } from './edits.ts'
import type { Change, Place } from './mutation.ts'

const claiming = (sample: SampleEvent): SampleEvent => withValue(sample, { holds: true })

export const role = {
  claimed: sampled(roleProbes, claiming),
  claimedInRecord: sampled(/^flight$/, claiming),
  claimedInPolls: sampled(/^word$/, claiming),
  claimedUnrecorded: {
    ...sampled(/^word$/, claiming),
    apply(polls, { history, node }) {
      const missed = samplesOf(history, /^flight$/, node).filter(({ t }) => polls.some(p => Math.abs(p.t - t) < 1200))
      return replacing(replacing(history, polls, claiming), missed, () => [])
    },
  } satisfies Change<SampleEvent>,
  denied: sampled(roleProbes, sample => withValue(sample, { holds: false })),
  deniedInPolls: sampled(/^word$/, sample => withValue(sample, { holds: false })),
  timedOut: sampled(roleProbes, one =>
    one.probe === 'word' ? withValue(one, { holds: null }) : failed(one, 'timeout'),
  ),
  absent: sampled(roleProbes, () => []),
}

export const health = {
  bad: sampled(/^word$/, sample => withValue(sample, { whole: false })),
  timedOut: sampled(/^word$/, sample => withValue(sample, { whole: null })),
  reset: sampled(/^word$/, sample => failed(sample, 'reset')),
}

export const upstream = {
  none: sampled(/^upstream$/, sample => ({ ...sample, value: { kind: 'none' } })),
  foreign: sampled(/^upstream$/, sample => ({ ...sample, value: { kind: 'unknown', name: '192.0.2.99' } })),
  oldPrimary: sampled(/^upstream$/, (sample, place) => ({ ...sample, value: { kind: 'node', name: other(place) } })),
  timedOut: sampled(/^upstream$/, sample => failed(sample, 'timeout')),
}

export const status = {
  wrong: sampled(/^shown-primary$/, (sample, place) => withValue(sample, { primary: other(place) })),
  empty: sampled(/^shown-primary$/, sample => withValue(sample, { primary: null })),
  crashed: sampled(/^shown-primary$/, sample => withValue(sample, { primary: undefined, failure: 'exit code 139' })),
  absent: sampled(/^shown-primary$/, () => []),
}

export const endpoint = {
  refused: sampled(atEndpoints, sample => failed(sample, 'refused')),
  silent: sampled(atEndpoints, sample => ({ ...failed(sample, 'timeout'), tookMs: 900 })),
  attemptLost: sampled(/-tcp$/, sample => ({ ...failed(sample, 'timeout'), tookMs: 900 })),
  error: sampled(requests, sample => withValue(sample, { status: 500 })),
  slow: sampled(requests, sample => ({ ...sample, tookMs: 4500 })),
  absent: sampled(atEndpoints, () => []),
}

export const clock = {
  wrong: sampled(/^service-clock$/, sample => withValue(sample, { aheadMs: 3_600_000 })),
  absent: sampled(/^service-clock$/, () => []),
}

export const write = {
  rejected: written((writes, { history }) => withFailedWrites(history, writes, 'fail')),
  unanswered: written((writes, { history }) => withFailedWrites(history, writes, 'info')),
  slow: delayed(3000),
  slightlySlower: delayed(20),
  lost: written((writes, { history, node }) => withoutRecords(history, writes, node)),
}

export const register = {
  unwritable: accessed('set', op => ({ ...op, phase: 'info', error: 'exit code 1' })),
  unreadable: accessed('get', op => ({ ...op, phase: 'fail', value: undefined, error: 'exit code 1' })),
  invented: accessed('get', op => ({ ...op, value: 'v0' })),
}

/** Changes only every third event, as if one of three servers were broken. */
export function partly<E extends HistoryEvent>(change: Change<E>): Change<E> {
  return { ...change, events: place => change.events(place).filter((_, index) => index % 3 === 0) }
}

export function onlyIf<E extends HistoryEvent>(fits: (place: Place) => boolean, change: Change<E>): Change<E> {
  return { ...change, events: place => (fits(place) ? change.events(place) : []) }
}

export function hasVip({ history }: Place): boolean {
  return samplesOf(history, atEndpoints, undefined).length > 0
}

function sampled(probe: RegExp, edit: (sample: SampleEvent, place: Place) => SampleEvent | []): Change<SampleEvent> {
  return {
    events: ({ history, node }) => samplesOf(history, probe, node).filter(({ value }) => value !== undefined),
    apply: (samples, place) => replacing(place.history, samples, sample => edit(sample, place)),
  }
}

function written(apply: Change<OpEvent>['apply']): Change<OpEvent> {
  return { events: ({ history }) => succeeded(history, 'write'), apply }
}

/** The records are read back only when every write has ended. */
function delayed(ms: number): Change<OpEvent> {
  return written((writes, { history }) => {
    const last = succeeded(history, 'write').at(-1)!.t
    return replacing(history, writes, op => ({ ...op, t: Math.min(op.t + ms, last) }))
  })
}

function accessed(f: string, edit: (op: OpEvent) => OpEvent): Change<OpEvent> {
  return {
    events: ({ history, node }) => succeeded(history, f).filter(op => op.node === node),
    apply: (ops, { history }) => replacing(history, ops, edit),
  }
}

/** A node that is not primary: the faulted one, if there is one. */
function other({ stretch: { nodes } }: Place): string {
  return (nodes.find(({ part }) => part === 'faulted') ?? nodes.find(({ part }) => part === 'standby'))!.node
}
