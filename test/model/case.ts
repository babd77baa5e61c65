// Describes one run on the model cluster. It is plain data, so a case can be printed and pasted into a test.
import type { Defect } from './cluster/defects.ts'
import type { StaleClaims, Timing, Topology } from './cluster/topology.ts'

export interface Case {
  seed: number
  /** Each is the id of a generic scenario, `plans/NAME` for a test plan in that folder, or a plan's path. */
  scenarios: string[]
  topology: Topology
  /** One VIP, or an endpoint on each node. Writes find the primary in either case. */
  endpoints: 'shared' | 'per-node'
  timing: Timing
  noise: Noise
  /** In ms. A run needs an outage limit, so the default for that is `longestOutageMs`. */
  limits: Partial<Record<Limit, number>>
  /** Default: a partitioned primary steps down before the failover, and the target file guarantees that. */
  claims?: StaleClaims
  /** replaces those of the topology */
  guarantees?: string[]
  /** how the client treats the address of a node; default: it connects there */
  client?: 'finds-the-primary' | 'none'
  strict: boolean
  /** the text of the file for `--expected-failures` */
  expectedFailures?: string
  /** counted from the start of the run */
  interruptAtMs?: number
  /** when `--budget` stops the scenarios, counted from the start of the run, and how long each should take */
  budget?: { stopAtMs: number; expectedMs: number[] }
  /** what `model-items` lists at the start */
  items?: string[]
  defect?: Defect
}

type Limit = 'outage' | 'writeStall' | 'demotion' | 'convergence' | 'recoveryWatch' | 'leaderOverlap'

/** What a correct cluster may do without failing a run. */
export interface Noise {
  /** how long a status command takes */
  statusMs: number
  /** the longest random delay of a request */
  jitterMs: number
  /** A status command gives a single wrong "no" now and then. */
  flickers: boolean
  /** SSH connections break now and then. */
  reconnects: boolean
  /** A returning node restarts its service once. */
  restartsToRejoin: boolean
}

/** A correct cluster of three nodes without noise or limits, apart from the changes. */
export function plainCase(scenario: string, changes: Partial<Case> = {}): Case {
  return {
    seed: 1,
    scenarios: [scenario],
    topology: 'three-nodes',
    endpoints: 'shared',
    timing: plainTiming,
    noise: { statusMs: 5, jitterMs: 0, flickers: false, reconnects: false, restartsToRejoin: false },
    limits: {},
    strict: false,
    ...changes,
  }
}

export const plainTiming: Timing = { failoverMs: 6000, demotionMs: 3000, bootMs: 4000, rejoinMs: 2000 }

/** Longer than the model's slowest failover. */
export const longestOutageMs = 330_000
