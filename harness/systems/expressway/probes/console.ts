// Samples a peer's console every few seconds: its alarms, its connected peers, and the workload's settings.
import type { Access } from '../../../access.ts'
import { sampleEvery, type Sampling } from '../../../probes/sampling.ts'
import { ExpresswayConsole } from '../access/console.ts'
import { inTouchBy } from '../peers.ts'
import { deniedOn } from '../access/settings.ts'
import type { ExpresswayTarget } from '../target.ts'

export interface ConsoleSample {
  /** alarm ids */
  alarms: string[]
  /** whether each peer is connected, by node name or, if that is unknown, by address */
  peers: Record<string, boolean>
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
    const seen = await sampleConsole(console, node, access.target as ExpresswayTarget, signal)
    if (prefix === undefined) return seen
    const names = (await deniedOn(console, node, signal)).map(({ name }) => name)
    return { ...seen, has: highestOf(names.filter(name => name.startsWith(`${prefix}-`))) }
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

export async function sampleConsole(
  console: ExpresswayConsole,
  node: string,
  target: ExpresswayTarget,
  signal: AbortSignal,
): Promise<ConsoleSample> {
  return {
    alarms: await console.alarms(node, signal),
    peers: inTouchBy(await console.peers(node, signal), node, target),
  }
}
