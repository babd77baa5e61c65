// How long the probes, or the containers on the test host, stood still. Only that can lengthen a measured time.
import { clientsKey } from '../../history/vocabulary.ts'
import { isRecord, memoized, readingsOf } from './evidence.ts'
import { wasHit } from './faults.ts'

/** What one sample of the test host says about the time from `from` to `to`. All values are in ms. */
export interface Stall {
  from: number
  to: number
  /** how late the probes ran */
  probesMs: number
  /** how long the slowest node had no CPU */
  nodeMs: number
  /** how long Haywire's clients had no CPU, wherever they run */
  clientMs: number
  /** how long a 50 ms task waited for a CPU */
  waitMs: number
}

/** The time between two samples of the test host. */
export const hostPeriodMs = 1000

/** The CPU time of the task whose wait a sample has. */
const taskMs = 50

/** For how much of a sample's period a plain process on the test host had no CPU. */
export function processStallMs(waitMs: number): number {
  return (hostPeriodMs * waitMs) / (waitMs + taskMs)
}

export const stallsOf = memoized((view): Stall[] =>
  readingsOf(view, { probe: 'host' }, value => (isRecord(value) ? value : undefined)).readings.map(({ t, value }) => {
    const [probesMs, waitMs] = [numberIn(value?.lateMs), numberIn(value?.waitMs)]
    const period = { from: t - Math.max(hostPeriodMs, probesMs), to: t }
    const { [clientsKey]: client, ...nodes } = isRecord(value?.stalledMs) ? value.stalledMs : {}
    // A fault may take a node's CPU on purpose.
    const unharmed = Object.entries(nodes).filter(([node]) => !wasHit(view, { node, ...period }, 0))
    // A simulator's nodes are plain processes.
    const ofProcessesMs = view.run?.target?.simulator ? processStallMs(waitMs) : 0
    const nodeMs = Math.max(ofProcessesMs, ...unharmed.map(([, ms]) => numberIn(ms)))
    return { ...period, probesMs, waitMs, nodeMs, clientMs: numberIn(client) }
  }),
)

function numberIn(value: unknown): number {
  return typeof value === 'number' ? value : 0
}
