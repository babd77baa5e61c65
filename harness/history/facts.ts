// Wakes those who wait when a fact about the cluster has changed: it follows the history that the probes write.
import { watch } from 'node:fs'
import type { HistoryEvent, SampleEvent } from './history.ts'
import { HistoryTail } from './tail.ts'
import { Waiters } from '../time/waiters.ts'

/** So much of the history's end tells every fact as it is now: some seconds of every probe, in bytes. */
const recent = 256 * 1024

/** The probes gather samples for 50 ms; the kernel tells of a write at once. */
export interface Facts {
  /** Settles at the next change of a fact; rejects with the signal's reason. */
  changed: (signal: AbortSignal) => Promise<void>
  /** when that probe last looked, at that node or from there, in ms since the run's start */
  lastLook(probe: string, who: string): number | undefined
  /** the same of its last look that got an answer */
  lastAnswer(probe: string, who: string): number | undefined
  close(): void
}

/** A probe of the system's own. */
export interface SlowFacts {
  probe: string
  /** of a value, what a waiter may wait for; absent where that is all of it */
  fact?(value: unknown): unknown
}

/** Follows from the end of the file as it is now: what is seen at doors, and what these probes see. */
export function followFacts(historyPath: string, slow: readonly SlowFacts[]): Facts {
  const history = new HistoryTail(historyPath, { last: recent })
  const known: KnownFacts = new Map()
  const samples = new Map<string, number>()
  const answers = new Map<string, number>()
  const waiting = new Waiters<void>()
  takeNews()
  const watcher = watch(historyPath, () => {
    if (takeNews()) waiting.wake()
  })
  return {
    changed: signal => waiting.wait(signal),
    lastLook: (probe, who) => samples.get(`${probe} ${who}`),
    lastAnswer: (probe, who) => answers.get(`${probe} ${who}`),
    close() {
      watcher.close()
      history.close()
    },
  }

  function takeNews(): boolean {
    const events = history.read()
    for (const event of events) {
      if (event.type !== 'sample') continue
      const who = whose(event)
      samples.set(who, Math.max(event.t, samples.get(who) ?? 0))
      if (event.error === undefined) answers.set(who, Math.max(event.t, answers.get(who) ?? 0))
    }
    return takeIn(events, known, slow)
  }
}

/** By who looks: what it saw last, and when that look began. */
export type KnownFacts = Map<string, { t: number; fact: string }>

/**
 * Remembers the facts of these events; true when one of them is not what it was. A failed look is reported late, after
 * its time-out: it is ignored if a newer look has answered.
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

/** What a waiter may wait for; undefined where nobody waits for what this probe says. */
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
