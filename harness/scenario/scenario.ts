// Defines a scenario as a run sees it: its checks, limits and requirements, and the body that injects faults.
import type { Check } from '../check.ts'
import type { Disruption, DisruptionFacts } from './disruption.ts'
import { milliseconds, type Duration } from '../time/duration.ts'
import type { LimitValues, MayDiffer } from '../history/history.ts'
import { bootLimitMs, statedWaitsMs } from '../leases/limits.ts'
import type { ExpectedLine } from '../logs.ts'
import type { Need } from '../target/needs.ts'
import type { Target } from '../target/target.ts'
import { outageOver, type LayeredLimits } from './preset-limits.ts'
import { withStatedLimits } from './stated-limits.ts'
import type { Exemption } from '../history/schema/scenario.ts'

/** A limit with its source. */
export interface Limit {
  /** in ms, or per second if the limit's name ends in `PerSecond` */
  limit: number
  /** where the value comes from, for the report */
  source: string
}

/** A scenario's limit on twins, and optionally on real clusters. */
export interface ScenarioLimit extends Limit {
  /**
   * The limit on a real cluster, from a document or the vendor's tests. Without one, the target has to limit an outage.
   * Any other time is then only measured, and a cluster fails only if it never recovers.
   */
  real?: Limit
}

/** Applies a limit to both twins and real clusters. Use it if the source is about the real product. */
export function stated(limit: Limit): ScenarioLimit {
  return { ...limit, real: limit }
}

/** How long Haywire waits for a real cluster if no limit is stated, in ms. */
export const defaultTimeoutMs = 600_000
/**
 * The source of a limit that is only a timeout. Checks and reports recognize it in stored histories: do not reword it.
 */
export const nobodyStates = 'no document and no target file states a limit; this is how long Haywire waits'

/** The source of a limit that the target file sets. Checks recognize it in stored histories: do not reword it. */
export const setByTarget = 'the target file'
/** The same for a limit that a user's scenario or test case sets. */
export const setByScenario = 'the test case'
/** The same for a limit that the target file inherits. */
export const setByPreset = 'the preset'
/** The same for a limit that the user's outage limit has replaced. */
export const setByOutage = 'your outage limit'

/** The limit for a fault that must not interrupt clients at all. It applies unless the target file sets another. */
export const noOutage: Limit = {
  limit: 3500,
  source: 'no outage is allowed; a client retransmits a lost packet after 1 s, and again 2 s later (RFC 6298)',
}

/** The outages of other clients than those of the endpoints. Without a limit of its own, each has the outage limit. */
export const otherOutages = ['endpointsMs', 'vmRestartMs']

/** The limit for a recovery, which interrupts no client, unless the target file sets another. */
export const eventualRecovery: Limit = {
  limit: defaultTimeoutMs,
  source: "Haywire's default, which allows for a boot and for catching up",
}

/** The default for limits that detect split brain, where the usual ten minutes would be far too lenient. */
export const noMoment: Limit = {
  limit: 60_000,
  source: 'no document and no target file states a limit; two primaries for a minute always count as split brain',
}

/** How long 50 ms of work may wait for a CPU of this host. Beyond that, the cluster is not blamed for delays. */
export const hostCrowded: ScenarioLimit = {
  limit: 150,
  source: 'a twin puts load on the test host, and its limits allow for that',
  real: { limit: 50, source: 'a remote cluster uses no CPU on the test host, so a wait means that probes run late' },
}

/** The same if the nodes are a user's containers, which run on this host as a twin's do. */
export const hostCrowdedByContainers: ScenarioLimit = {
  ...hostCrowded,
  real: { limit: hostCrowded.limit, source: 'the containers put load on the test host' },
}

export interface Scenario<Body = (...parts: never[]) => Promise<void>> {
  /** its path without the extension: `system/file-name` */
  id: string
  system: string
  /** the guarantee that it tests, as a sentence */
  title: string
  /** the expected result, in the words of its author */
  expected?: string
  /** the option of `haywire run` that enables it */
  onlyWith?: string
  /**
   * It dismantles the cluster, which on a real one requires `--destroy`. With `for a while` it rebuilds the cluster.
   * With `for good` it does not, so it runs last.
   */
  destroys?: 'for a while' | 'for good'
  /**
   * part of the smoke suite (`run --short`): a minimal set that covers stopping HA, a partition, a power
   * loss, accounts and licences
   */
  smoke?: true
  /** a variation of another scenario, which `test-checks` skips by default */
  long?: true
  /** the next fault may come before the cluster has recovered from the last one */
  faultsMayOverlap?: true
  /** the ids of the requirements that it proves */
  covers: string[]
  /** names of the checks that judge it in all phases */
  promises: string[]
  /** the checks that leave out a phase; they judge the others */
  exemptions?: Exemption[]
  /** only for a test case with steps: the checks that those steps ask for */
  askedChecks?: string[]
  /** the checks among `promises` that a user defined */
  customChecks?: Check[]
  /** checks that do not apply here according to the product's documents, each with the reason for the report */
  waived?: Record<string, string>
  /** its own limits, by name; a target may override them */
  bounds: Record<string, ScenarioLimit>
  /** the limits that its author states, which no target overrides */
  statedLimits?: LimitValues | undefined
  /** present if it injects no fault: the standard checks that it leaves out for that reason */
  checksNeedingFault?: string[]
  /** only for a test case in which a person may disturb the cluster: nothing runs beside its steps */
  byHand?: true
  /** present if it mixes disruptions */
  variants?: Variant[]
  /** its timeout: a scenario that hangs is inconclusive */
  limit: Duration
  /** It is skipped on a target without these. The workload and recorders run only if it needs or uses them. */
  needs: Need[]
  /** as `scenario()` was given it, without defaults */
  disruption?: Disruption | 'procedure'
  /** log lines that are expected in this scenario, in addition to the system's list */
  expectedLines?: ExpectedLine[]
  /** state that it changes on purpose and does not restore */
  changes?: MayDiffer[]
  /** optional capabilities, which it uses if the target has them */
  uses?: Need[]
  body: Body
}

/** The checks and limits that a scenario has for one of its disruptions. */
export interface Variant extends Pick<Scenario, 'promises' | 'bounds'> {
  facts: DisruptionFacts
}

/** The fields of a target that determine its limits. */
export type TargetLimits = Pick<Target, 'twin' | 'bounds' | 'workload' | 'presetLimits'>

/** A scenario's limits on a target, with their sources. Stated limits take precedence. */
export function limitsFor(
  { bounds: own, statedLimits = {} }: Pick<Scenario, 'bounds' | 'statedLimits'>,
  target: TargetLimits,
): { bounds: LimitValues; boundSources: Record<string, string> } {
  const layered = withStatedLimits(target, { statedLimits })
  const limits: LimitValues = {}
  const boundSources: Record<string, string> = {}
  for (const [name, appliedLimit] of Object.entries(own)) {
    const usual = target.twin ? appliedLimit : realLimit(name, appliedLimit, target.workload)
    const { limit, source } = overridden(name, usual, layered)
    limits[name] = limit
    boundSources[name] = source
  }
  const isUnstated = (name: string): boolean => boundSources[name]?.startsWith(nobodyStates) ?? false
  const ofVendor = isUnstated('outageMs') ? undefined : limits.outageMs
  const { outageMs = ofVendor } = layered.bounds
  // Writes without a limit of their own need the outage limit, also in a scenario that interrupts nothing else.
  for (const name of [...otherOutages, ...('outageMs' in own ? [] : ['writeStallMs'])].filter(isUnstated)) {
    if (outageMs === undefined) break
    limits[name] = outageMs
    boundSources[name] = 'outageMs' in layered.bounds ? setByOutage : "the vendor's outage limit"
  }
  for (const name of Object.keys(statedLimits)) boundSources[name] = setByScenario
  return { bounds: { ...limits, ...statedLimits }, boundSources }
}

function overridden(name: string, usual: Limit, target: LayeredLimits): Limit {
  const [own, inherited] = [target.bounds[name], target.presetLimits?.[name]]
  if (inherited === undefined) return own === undefined ? usual : { limit: own, source: setByTarget }
  const outageMs = outageOver(name, target) ?? Infinity
  // In a failover, writes then have the outage limit, as they do without a preset.
  if (outageMs < Infinity && name === 'writeStallMs' && usual.source === nobodyStates) return usual
  return outageMs < inherited ? { limit: outageMs, source: setByOutage } : { limit: inherited, source: setByPreset }
}

function realLimit(name: string, { real, limit, source }: ScenarioLimit, workload: Target['workload']): Limit {
  if (name.endsWith('PerSecond') && workload) {
    const share = workload.perSecond / 3
    return share < limit ? { limit: share, source: 'a third of the configured workload rate' } : { limit, source }
  }
  if (real) return real
  if (name === 'readGapMs' || name === 'recoveryGapMs') return noOutage
  if (name === 'convergenceMs') return { ...eventualRecovery, limit: Math.max(limit, eventualRecovery.limit) }
  // `hostLateMs` limits the test host, not the product, so it is the same for every cluster.
  if (!name.endsWith('Ms') || name === 'hostLateMs') return { limit, source }
  return { limit: Math.max(limit, defaultTimeoutMs), source: nobodyStates }
}

/** A scenario's timeout on a target, in ms. It grows in proportion if the target's limits are longer. */
export function limitFor(
  { limit, bounds: limits, needs = [] }: Pick<Scenario, 'limit' | 'bounds'> & Partial<Pick<Scenario, 'needs'>>,
  target: TargetLimits & Pick<Target, 'power'>,
): number {
  const there = limitsFor({ bounds: limits }, target).bounds
  const waitedFor = Object.entries(limits).filter(([name]) => name.endsWith('Ms') && name !== 'hostLateMs')
  const sum = (of: (name: string, usual: number) => number): number =>
    waitedFor.reduce((total, [name, { limit: usual }]) => total + of(name, usual), 0)
  const usually = sum((_, usual) => usual)
  // Two nodes may be switched on one after the other, and a fault in a kernel may end in a reboot.
  const boots = !target.twin && (needs.includes('power') || needs.includes('own-kernel')) ? 2 * bootLimitMs(target) : 0
  const growth = usually === 0 ? 1 : sum((name, usual) => Math.max(usual, there[name] ?? 0)) / usually
  // Limits that nobody states are only timeouts, and give no proportion.
  const isUnstated = waitedFor.some(([, { source }]) => source === nobodyStates)
  const roundMs = isUnstated ? statedWaitsMs(target) + (target.bounds.convergenceMs ?? 0) : 0
  return boots + Math.max(milliseconds(limit) * growth, mostRounds * roundMs)
}

/** The longest scenarios have ten failovers, each of which may use up its limits. One more allows for the rest. */
const mostRounds = 11
