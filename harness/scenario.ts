// A scenario as a run gets it: its checks and limits, the requirements it covers, and the body that injects faults.
import type { Check } from './check.ts'
import type { Disruption } from './disruption.ts'
import { milliseconds, type Duration } from './time/duration.ts'
import type { LimitValues, MayDiffer } from './history/history.ts'
import { bootLimitMs } from './leases/limits.ts'
import type { ExpectedLine } from './logs.ts'
import type { Need } from './needs.ts'
import type { Target } from './target.ts'

export interface Limit {
  /** ms, or per second where the name says so */
  limit: number
  /** where it comes from */
  source: string
}

export interface ScenarioLimit extends Limit {
  /**
   * The limit on a real cluster, from a document or the vendor's tests. Without one, the time is only measured there,
   * and a cluster fails only if it never recovers.
   */
  real?: Limit
}

/** The same limit for twins and real clusters, as its source is about the product. */
export function stated(limit: Limit): ScenarioLimit {
  return { ...limit, real: limit }
}

/** How long Haywire waits for a real cluster if no limit is stated, in ms. */
export const defaultTimeoutMs = 600_000
export const nobodyStates = 'no document and no target file states a limit; this is how long Haywire waits'

/** For what must not interrupt clients at all. It needs no stated limit, and a target file may set another. */
export const noOutage: Limit = {
  limit: 3500,
  source: 'no outage is allowed; a client sends a lost packet again after 1 s, and once more 2 s later (RFC 6298)',
}

/** For limits that prevent split brain: the usual wait of ten minutes would let a lasting one pass. */
export const noMoment: Limit = {
  limit: 60_000,
  source: 'no document and no target file states a limit; two that hold for a minute are split, whatever their timers',
}

/** How long 50 ms of work may wait for a CPU of this host. Beyond that, the cluster is not blamed for delays. */
export const hostCrowded: ScenarioLimit = {
  limit: 150,
  source: 'a twin crowds the host by itself, and its limits allow for that',
  real: { limit: 50, source: 'a cluster elsewhere leaves this host its processors, so our own looks are late' },
}

export interface Scenario<Body = (...parts: never[]) => Promise<void>> {
  /** `system/file-name-without-ending` */
  id: string
  system: string
  /** what it shows, as a sentence */
  title: string
  /** the option of `haywire run` without which it does not run */
  onlyWith?: string
  /**
   * It takes the cluster apart, on a real one only with `--destroy`: `for a while` puts it together again; after `for
   * good` nothing can be run or removed, so it is the last.
   */
  destroys?: 'for a while' | 'for good'
  /**
   * among those that every change is tested with (`run --short`, `npm test`): as few as stop HA, cut networks, power a
   * node off, and look after accounts and licences
   */
  smoke?: true
  /** a variation of another: a plain `test-checks` leaves it out */
  long?: true
  /** the next fault may come before the cluster has recovered from the last one */
  faultsMayOverlap?: true
  /** the ids of the requirements that it proves */
  covers: string[]
  /** names of the checks that judge it */
  promises: string[]
  /** those of them that a user defined */
  customChecks?: Check[]
  /** checks that do not apply here according to the product's documents, each with the reason for the report */
  waived?: Record<string, string>
  /** its own limits, by name; a target may override them */
  bounds: Record<string, ScenarioLimit>
  /** its timeout: a scenario that hangs is inconclusive */
  limit: Duration
  /** It is skipped on a target without these. The workload and recorders run only if it needs or uses them. */
  needs: Need[]
  /** as `scenario()` was given it, without defaults */
  disruption?: Disruption
  /** lines of the product's logs that only it expects, beside those that the system's list has */
  expectedLines?: ExpectedLine[]
  /** what it changes on purpose and does not change back */
  changes?: MayDiffer[]
  /** capabilities that it makes use of where the target has them */
  uses?: Need[]
  body: Body
}

/** What a target says of limits. */
export type TargetLimits = Pick<Target, 'twin' | 'bounds' | 'workload'>

/** A scenario's own limits with the target's in their place where it has them. */
export function limitsFor(
  { bounds: own }: Pick<Scenario, 'bounds'>,
  { twin, bounds: overrides, workload }: TargetLimits,
): { bounds: LimitValues; boundSources: Record<string, string> } {
  const limits: LimitValues = {}
  const boundSources: Record<string, string> = {}
  for (const [name, appliedLimit] of Object.entries(own)) {
    const { limit, source } = twin ? appliedLimit : realLimit(name, appliedLimit, workload)
    limits[name] = overrides[name] ?? limit
    boundSources[name] = name in overrides ? 'the target file' : source
  }
  return { bounds: limits, boundSources }
}

function realLimit(name: string, { real, limit, source }: ScenarioLimit, workload: Target['workload']): Limit {
  if (name.endsWith('PerSecond') && workload) {
    const share = workload.perSecond / 3
    return share < limit ? { limit: share, source: 'a third of what the workload asks for' } : { limit, source }
  }
  if (real) return real
  if (name === 'readGapMs' || name === 'recoveryGapMs') return noOutage
  // How late this host may be says the harness, not the product.
  if (!name.endsWith('Ms') || name === 'hostLateMs') return { limit, source }
  return { limit: Math.max(limit, defaultTimeoutMs), source: nobodyStates }
}

/** How long its body may take on that target, in ms: stretched by as much as the target's own bounds are longer. */
export function limitFor(
  { limit, bounds: limits, needs = [] }: Pick<Scenario, 'limit' | 'bounds'> & Partial<Pick<Scenario, 'needs'>>,
  target: TargetLimits & Pick<Target, 'power'>,
): number {
  const there = limitsFor({ bounds: limits }, target).bounds
  const waitedFor = Object.entries(limits).filter(([name]) => name.endsWith('Ms') && name !== 'hostLateMs')
  const sum = (of: (name: string, usual: number) => number): number =>
    waitedFor.reduce((total, [name, { limit: usual }]) => total + of(name, usual), 0)
  const usually = sum((_, usual) => usual)
  // Two nodes may be switched on one after the other.
  const boots = !target.twin && needs.includes('power') ? 2 * bootLimitMs(target) : 0
  return (
    boots +
    milliseconds(limit) * (usually === 0 ? 1 : sum((name, usual) => Math.max(usual, there[name] ?? 0)) / usually)
  )
}
