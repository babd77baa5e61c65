// Samples a peer's console every few seconds: its alarms, its connected peers, and the workload's settings.
import type { Access } from '../../../access.ts'
import { sampleEvery, type Sampling } from '../../../probes/sampling.ts'
import { ExpresswayConsole } from '../access/console.ts'
import { inTouchBy } from '../peers.ts'
import { deniedOn } from '../access/settings.ts'
import type { ExpresswayTarget } from '../target.ts'
import { attemptToRead, partlyReadable, Unreadable } from '../../../unreadable.ts'

export type SamplePart = 'alarms' | 'peers'

export interface ConsoleSample {
  /** alarm ids */
  alarms: string[]
  /** whether each peer is connected, by node name or, if that is unknown, by address */
  peers: Record<string, boolean>
  /** in a history: the parts that were unreadable or not checked, and are empty only for that reason */
  unread?: SamplePart[]
}

/** Adds replication progress: the highest setting number for each workload prefix. */
export interface WatchedSample extends ConsoleSample {
  has: Record<string, number>
}

const periodMs = 3000
/** A shorter period while the peer is down, to detect its return quickly. In ms. */
const whileFailingMs = 1000
/** A console answers within a second, or two just after another peer has failed. Any longer and it is hanging. */
const limitMs = 8000

export function watchConsole(access: Access, node: string, sampling: Sampling): void {
  const console = new ExpresswayConsole(access, limitMs)
  const prefix = access.target.workload?.prefix
  const sample = async (signal: AbortSignal): Promise<ConsoleSample | WatchedSample> => {
    const seen = recorded(await sampleConsole(console, node, access.target as ExpresswayTarget, signal))
    if (prefix === undefined) return seen
    const denied = attemptToRead(await deferred(deniedOn(console, node, signal)))
    if (denied instanceof Unreadable) return seen
    return { ...seen, has: highestOf(denied.flatMap(({ name }) => (name.startsWith(`${prefix}-`) ? name : []))) }
  }
  sampleEvery(periodMs, { probe: 'console', node }, sample, sampling, whileFailingMs)
}

/** `hw-run-000007` and `hw-run-000009` give `{ 'hw-run-': 9 }`. Names without a number are ignored. */
export function highestOf(names: string[]): Record<string, number> {
  const highest: Record<string, number> = {}
  for (const name of names) {
    const [, series = '', digits] = /^(.*-)(\d{6})$/.exec(name) ?? []
    if (digits !== undefined) highest[series] = Math.max(highest[series] ?? 0, Number(digits))
  }
  return highest
}

/** A part that is unreadable or not checked throws `Unreadable` when it is used. */
export async function sampleConsole(
  console: ExpresswayConsole,
  node: string,
  target: ExpresswayTarget,
  signal: AbortSignal,
): Promise<ConsoleSample> {
  const alarms = await deferred(console.alarms(node, signal))
  const peers = await deferred(console.peers(node, signal))
  return partlyReadable({ alarms, peers: () => inTouchBy(peers(), node, target) })
}

/** The sample as a history stores it. */
export function recorded(sample: ConsoleSample): ConsoleSample {
  const unread = (['alarms', 'peers'] as const).filter(part => attemptToRead(() => sample[part]) instanceof Unreadable)
  return {
    alarms: unread.includes('alarms') ? [] : sample.alarms,
    peers: unread.includes('peers') ? {} : sample.peers,
    ...(unread.length > 0 && { unread }),
  }
}

/** Rejects as `reading` does, except that `Unreadable` is thrown only when the result is used. */
export function deferred<T>(reading: Promise<T>): Promise<() => T> {
  return reading.then(
    value => () => value,
    (error: unknown) => {
      if (!(error instanceof Unreadable)) throw error
      return () => {
        throw error
      }
    },
  )
}
