// What a peer's own console says of its alarms, of the other peers, and of what clients set, every few seconds.
import type { Access } from '../../../access.ts'
import { sampleEvery, type Sampling } from '../../../probes/sampling.ts'
import { ExpresswayConsole } from '../console.ts'
import { inTouchBy } from '../peers.ts'
import { deniedOn } from '../settings.ts'
import type { ExpresswayTarget } from '../target.ts'

export interface ConsoleSample {
  /** identities */
  alarms: string[]
  /** by the node's name, or its address where that is unknown, whether the peer is in touch */
  peers: Record<string, boolean>
}

/** Also how much of what clients set has come: by the names of each workload the highest number. */
export interface WatchedSample extends ConsoleSample {
  has: Record<string, number>
}

const periodMs = 3000
/** A peer that comes back is heard soon, in ms. */
const whileFailingMs = 1000
/** A console answers within a second, or two while another peer has just fallen silent; one that takes longer hangs. */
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

/** `hw-run-000007` and `hw-run-000009` are `{ 'hw-run-': 9 }`; names without a number are nobody's series. */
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
