// Kinds of defect, each as a change to a history that passed. `share`, from 0 to 1, picks the moment or the victim.
import type { History, HistoryEvent, OpEvent, SampleEvent } from '../../harness/history/history.ts'
import { systems } from '../../harness/systems/index.ts'
import {
  atEndpoints,
  failed,
  isSample,
  placed,
  requests,
  within,
  withValue,
  type Recording,
  type Span,
} from './recording.ts'

export interface Defect {
  name: string
  /** it is a wrong result, which no overloaded host explains */
  wrong?: true
  /** whether the recording has what it changes; all do unless given */
  fits?(recording: Recording): boolean
  mutate(recording: Recording, share: number): History
}

const has =
  (probe: RegExp) =>
  ({ history }: Recording) =>
    history.some(event => isSample(event, probe))
const checks =
  (check: RegExp) =>
  ({ history }: Recording) =>
    history.some(event => event.type === 'scenario' && event.promises?.some(name => check.test(name)))
const hasOnePrimary = checks(/^one-.*-at-a-time$/)
const hasWrites = checks(/^no-acknowledged-.*-lost$/)

export const defects: Defect[] = [
  {
    name: 'no answer for 5 s after recovery',
    mutate: (recording, share) =>
      changing(recording, atEndpoints, late(recording, 5000, share), one => failed(one, 'timeout')),
  },
  {
    name: 'refusals for 2 s after recovery',
    wrong: true,
    mutate: (recording, share) =>
      changing(recording, atEndpoints, late(recording, 2000, share), one => failed(one, 'refused')),
  },
  {
    name: 'status 500 for 3 s after recovery',
    wrong: true,
    fits: has(/-https?$/),
    mutate: (recording, share) =>
      changing(recording, /-https?$/, late(recording, 3000, share), one => ({
        ...one,
        value: { status: 500, server: null },
      })),
  },
  {
    name: 'every request takes 4.5 s, to the end',
    fits: has(requests),
    mutate: (recording, share) => {
      const { from } = placed({ from: recording.watched.from, to: recording.recovered.from }, 0, share)
      return changing(recording, requests, { from, to: Infinity }, one => ({ ...one, tookMs: 4500 }))
    },
  },
  {
    name: 'nobody asks at the endpoints for 12 s',
    mutate: ({ history, watched }, share) => {
      // While two of three nodes are off there is nothing to ask for.
      const faults = history.filter(event => event.type === 'fault')
      const healed = faults.findIndex(({ phase }) => phase === 'healed')
      const lostTogether = faults.slice(0, healed).filter(({ phase }) => phase === 'requested').length > 1
      const span = placed(lostTogether ? { ...watched, from: faults[healed]!.t } : watched, 12_000, share)
      return history.filter(event => !(isSample(event, atEndpoints) && within(span, event)))
    },
  },
  {
    name: 'split brain for 3 s after recovery',
    wrong: true,
    fits: hasOnePrimary,
    mutate: (recording, share) =>
      changing(recording, /^flight$/, late(recording, 3000, share), one => ({
        ...one,
        value: lastPrimary(recording).value,
      })),
  },
  {
    name: 'a failback after recovery',
    wrong: true,
    fits: recording => hasOnePrimary(recording) && checks(/^no-automatic-failback$/)(recording),
    mutate: (recording, share) => {
      const primary = lastPrimary(recording)
      const standby = recording.history.findLast(
        event => isSample(event, /^flight$/) && event.node !== primary.node,
      ) as SampleEvent
      const { from } = late(recording, 3000, share)
      return changing(recording, /^flight$/, { from, to: Infinity }, one =>
        one.node === primary.node
          ? { ...one, value: standby.value }
          : one.node === standby.node
            ? { ...one, value: primary.value }
            : one,
      )
    },
  },
  {
    name: "the primary's recorder and status probe fall silent",
    fits: hasOnePrimary,
    mutate: (recording, share) => {
      const { from } = placed(recording.watched, 25_000, share)
      const { node } = lastPrimary(recording)
      return recording.history.filter(
        event => !(isSample(event, /^(flight|word)$/) && event.node === node && event.t > from),
      )
    },
  },
  {
    name: 'an acknowledged write is missing from one list',
    wrong: true,
    fits: hasWrites,
    mutate: (recording, share) => {
      const { value: lost } = pick(acknowledged(recording), share)
      const read = pick(finalReads(recording), share)
      const kept = { ...read, value: (read.value as unknown[]).filter(name => name !== lost) }
      return recording.history.map(event => (event === read ? kept : event))
    },
  },
  {
    name: 'a refused write is stored',
    wrong: true,
    fits: hasWrites,
    mutate: (recording, share) => {
      const write = pick(acknowledged(recording), share)
      return recording.history.map(event => (event === write ? { ...write, phase: 'fail', error: 'refused' } : event))
    },
  },
  {
    name: "a record's content is damaged",
    wrong: true,
    fits: checks(/^content-is-intact$/),
    mutate: (recording, share) => {
      const { value: name } = pick(acknowledged(recording), share)
      const damage = ([key, text]: [string, string]): [string, string] => [
        key,
        key === name ? `${text.slice(0, -1)}\uFFFD` : text,
      ]
      return recording.history.map(event =>
        event.type === 'op' && event.contents ? { ...event, contents: event.contents.map(damage) } : event,
      )
    },
  },
  {
    name: 'a fault is not proven, or not healed',
    mutate: ({ history }, share) => {
      const proof = pick(
        history.filter(event => event.type === 'fault' && event.phase.startsWith('proven')),
        share,
      )
      return history.filter(event => event !== proof)
    },
  },
  {
    name: 'a node keeps a firewall rule',
    wrong: true,
    mutate: ({ history }, share) => {
      const audits = history.filter(
        event => isSample(event, /^residue$/) && (event.value as { at?: string }).at === 'after',
      )
      const audit = pick(audits, share) as SampleEvent
      return history.map(event => (event === audit ? withValue(audit, { nft: 'inet leftover 0badc0de' }) : event))
    },
  },
  {
    name: 'an assertion fails',
    wrong: true,
    mutate: ({ history }, share) => {
      const step = pick(
        history.filter(event => event.type === 'step' && event.check && event.outcome === 'pass'),
        share,
      )
      return history.map(event =>
        event === step ? ({ ...step, outcome: 'fail', within: undefined } as HistoryEvent) : event,
      )
    },
  },
  {
    name: 'the history is cut off',
    mutate: ({ history }, share) => history.slice(0, 1 + Math.floor(share * (history.length - 2))),
  },
  {
    name: "the scenario's first or last line is missing",
    mutate: ({ history }, share) => {
      const frame = pick(
        history.filter(({ type }) => type === 'scenario'),
        share,
      )
      return history.filter(event => event !== frame)
    },
  },
]

/** The host waits for its CPUs all the time, four times longer than a twin's limit. */
export function onOverloadedHost(history: History): History {
  return history.map(event => (isSample(event, /^host$/) ? withValue(event, { waitMs: 600 }) : event))
}

/** A stretch in the watch after recovery, when clients have been served for a while. */
function late({ recovered }: Recording, lengthMs: number, share: number): Span {
  return placed({ from: recovered.from + 4000, to: recovered.to }, lengthMs, share)
}

function changing(
  { history }: Recording,
  probe: RegExp,
  span: Span,
  change: (sample: SampleEvent) => SampleEvent,
): History {
  return history.map(event => (isSample(event, probe) && within(span, event) ? change(event) : event))
}

function lastPrimary({ history }: Recording): SampleEvent {
  return history.findLast(
    event => isSample(event, /^flight$/) && (event.value as { holds?: boolean })?.holds,
  ) as SampleEvent
}

function operations({ history, system }: Recording, which: 'create' | 'read'): OpEvent[] {
  const f = systems[system]!.allWrites[0]![which]
  return history.filter((event): event is OpEvent => event.type === 'op' && event.f === f && event.phase === 'ok')
}

function acknowledged(recording: Recording): OpEvent[] {
  return operations(recording, 'create').filter(({ t }) => t < recording.recovered.from)
}

function finalReads(recording: Recording): OpEvent[] {
  return [...new Map(operations(recording, 'read').map(read => [read.node, read])).values()]
}

function pick<T>(all: T[], share: number): T {
  return all[Math.min(all.length - 1, Math.floor(share * all.length))]!
}
