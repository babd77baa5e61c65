// Follows the samples in the history, and wakes waiting assertions when a fact about the cluster changes.
import { watch } from 'node:fs'
import type { HistoryEvent, SampleEvent } from './history.ts'
import { HistoryTail } from './tail.ts'
import { Waiters } from '../time/waiters.ts'

/** How many bytes at the end of the history give the current state: a few seconds of every probe. */
const recent = 256 * 1024

/** Changes arrive within about 50 ms, the interval at which probes write their samples. */
export interface Facts {
  /** Resolves at the next change of a fact. Rejects with the signal's reason. */
  changed: (signal: AbortSignal) => Promise<void>
  /** The time of the probe's last sample of (or from) `who`, in ms since the run began. */
  lastLook(probe: string, who: string): number | undefined
  /** Like `lastLook`, but only samples without an error count. */
  lastAnswer(probe: string, who: string): number | undefined
  /** The sample that began last. */
  lastSample(probe: string, who: string): SampleEvent | undefined
  /** The time of the last event of this type, including one that was written just now; 0 if none was seen. */
  lastEvent(type: HistoryEvent['type']): number
  close(): void
}

/** A system-specific probe whose changes should wake waiting assertions. */
export interface SlowFacts {
  probe: string
  /** Extracts the part of a value whose changes matter. Default: the whole value. */
  fact?(value: unknown): unknown
}

/** Follows the endpoint probes and the `slow` probes, starting near the current end of the history. */
export function followFacts(historyPath: string, slow: readonly SlowFacts[]): Facts {
  const history = new HistoryTail(historyPath, { last: recent })
  const known: KnownFacts = new Map()
  const samples = new Map<string, SampleEvent>()
  const times = new Map<string, number>()
  const answers = new Map<string, number>()
  const waiting = new Waiters<void>()
  let isOpen = true
  readChanges()
  const watcher = watch(historyPath, () => {
    if (readChanges()) waiting.wake()
  })
  return {
    changed: signal => waiting.wait(signal),
    lastLook: (probe, who) => samples.get(`${probe} ${who}`)?.t,
    lastSample: (probe, who) => samples.get(`${probe} ${who}`),
    lastEvent(type) {
      if (isOpen && readChanges()) waiting.wake()
      return times.get(type) ?? 0
    },
    lastAnswer: (probe, who) => answers.get(`${probe} ${who}`),
    close() {
      isOpen = false
      watcher.close()
      history.close()
    },
  }

  function readChanges(): boolean {
    const events = history.read()
    for (const event of events) {
      times.set(event.type, event.t)
      if (event.type !== 'sample') continue
      const who = whose(event)
      if (event.t >= (samples.get(who)?.t ?? -Infinity)) samples.set(who, event)
      if (event.error === undefined) answers.set(who, Math.max(event.t, answers.get(who) ?? 0))
    }
    return takeIn(events, known, slow)
  }
}

/** For each probe and node: the latest fact, and when its sample began. */
export type KnownFacts = Map<string, { t: number; fact: string }>

/**
 * Stores the facts in these events, and returns true if any has changed. A failed sample arrives late, after its
 * timeout, so it is ignored if a newer sample is known.
 */
export function takeIn(events: HistoryEvent[], known: KnownFacts, slow: readonly SlowFacts[]): boolean {
  let changed = false
  for (const event of events) {
    if (event.type !== 'sample') continue
    const fact = factOf(event, slow)
    const who = whose(event)
    const before = known.get(who)
    if (fact === undefined || (before && before.t > event.t)) continue
    changed ||= before?.fact !== fact
    known.set(who, { t: event.t, fact })
  }
  return changed
}

function whose({ probe, node, from }: SampleEvent): string {
  return `${probe} ${node ?? from ?? ''}`
}

/** The part of a sample whose changes matter, or undefined if the probe is not followed. */
function factOf({ probe, value, error }: SampleEvent, slow: readonly SlowFacts[]): string | undefined {
  const known = slow.find(one => one.probe === probe)
  if (known) return error ?? JSON.stringify(known.fact ? known.fact(value) : value)
  const said = value as Record<string, unknown> | undefined
  switch (/-(tcp|https?|arp)$/.exec(probe)?.[1]) {
    case 'tcp':
      return error === undefined ? 'answers' : 'silent'
    case 'http':
    case 'https':
      return error ?? `${String(said?.status)} ${String(said?.server)}`
    case 'arp':
      return error ?? String(said?.mac)
    default:
      return undefined
  }
}
