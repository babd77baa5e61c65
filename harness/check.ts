// Defines checks: pure functions from a history to pass, fail or unknown, with a reason. Unknown is never a pass.
import { viewsIn } from './history/frames.ts'
import type { LimitValues, History, Outcome, RunEvent, ScenarioEvent, VerdictEvent } from './history/history.ts'
import { readerOf } from './history/reader.ts'
import type { Need } from './target/needs.ts'
import type { Share, Tally } from './presentation.ts'
import type { Tolerance } from './tolerance.ts'
import type { Topic } from './topic.ts'
import type { DisruptionFacts } from './scenario/disruption.ts'

/** The result of a check: pass, fail or unknown, with the reason and the times that it rests on. */
export type Verdict = Pick<VerdictEvent, 'short' | 'details' | 'undecided' | 'told' | 'tolerances'> & {
  verdict: Outcome
  /** the reason: what was expected, what was observed, and since which fault */
  why: string
  /** the times of the evidence, in ms since the run began; may be empty */
  at: number[]
  /** set if the check failed only by missing time limits, which an overloaded test host may explain */
  missedLimits?: MissedLimit[]
  /** for an unknown verdict: the missing evidence that an edit of the target file could supply */
  gaps?: Gap[]
}

/** What a check lacked. A generic cluster's result names the edit for each. */
export type Gap =
  | 'occasion' // the cluster never did what the check is about
  | 'failover' // only a heal ended an outage
  | 'endpoint' // one that the fault has spared
  | 'instance' // which server answered
  | 'date-header'
  | 'kept-connection'
  | 'watch' // time after the recovery
  | 'write-rate'
  | 'acknowledgement' // of any write
  | 'next-node' // a client that does not fail on a lost node
  | 'content' // of the records
  | 'log'
  | 'shown-primary' // a check's answer to who is primary

/** Something that happened, or that ended, later than its limit. */
export interface MissedLimit {
  /** how much later than the limit, in ms */
  byMs: number
  /** the interval that was measured */
  from: number
  to: number
  /** Haywire's own reader timed out. Unlike the probes, it has no priority, so any overload can explain that. */
  ofReader?: true
}

/** A guarantee that Haywire verifies after a scenario, as a pure function of the recorded history. */
export interface Check extends CheckReporting, CheckScenarios, CheckTargets, CheckEvidence {
  /** its id, which says what should be true: `no-split-brain` */
  name: string
  /** the guarantee, in one sentence */
  statement: string
  /** the names of the limits that it applies, for reports and `haywire list` */
  bounds: string[]
  /**
   * Whether the history has anything for this check to judge. Called only if the history does not list its checks.
   * Such a history keeps its verdicts only if a new check returns false, or looks for evidence that is new too.
   */
  applies(view: ScenarioView): boolean
  judge(view: ScenarioView): Verdict
}

/** What reports show of a check, besides its verdict. */
interface CheckReporting {
  /** a short name, such as `No split brain`; `checkTitle` supplies the default */
  title?: string
  /** what summaries call it, together with related checks; it also ranks failures */
  topic?: Topic
  /** the deviations that it deliberately accepts */
  tolerances?: readonly Tolerance[]
  /** The figures that it measured, for the reports. */
  measure?(view: ScenarioView): Measures
}

/** Which scenarios a check judges. */
interface CheckScenarios {
  /** Which scenarios it judges, by their disruption. Without a rule, it judges only those that list it. */
  judges?: Rule
  /**
   * Every scenario has it, or an exemption from it. An invariant is required `always`. With `after-recovery`, it judges
   * the recovered cluster even if `judges` rules out the scenario's faults.
   */
  required?: 'always' | 'after-recovery'
  /** the call without which a scenario gives it nothing to judge, such as `t.expectServed()` */
  assertedBy?: string
  /** It judges the state in which the cluster is left. An upgrade that is not undone rules out `unchanged`. */
  finalState?: 'recovered' | 'unchanged'
}

/** Which targets a check concerns. */
interface CheckTargets {
  /** the capabilities that it requires; on a target without them, it is reported as not checked */
  needs?: Need[]
  /** It concerns only some clusters: a target that lacks this capability leaves it out, and does not report it. */
  optIn?: Need
  /** With `optIn`: such a target does report it, as not applicable for this reason. */
  inapplicable?: string
  /** It makes no sense on a target that has this capability, which leaves it out and does not report it. */
  unless?: Need
}

/** What the runner collects for a check, and when that is too little or already enough. */
interface CheckEvidence {
  /** what a run must collect for it, besides the probes, writes, logs and node state that it always records */
  evidence?: readonly ExtraEvidence[]
  /** Why it must be reported as not checked, if that became clear only while the scenario ran. */
  unwatched?(view: ScenarioView): string | undefined
  /**
   * When no later evidence can excuse a failure, so that the scenario may end early: `at-once` if it fails only on what
   * was seen, and never on what has not happened yet. Default: only at the end.
   */
  failureIsFinal?(limits: LimitValues): 'at-once' | 'after-recovery'
}

/** Whether a check judges the scenarios with this disruption. */
export type Rule = (facts: DisruptionFacts) => boolean

/** Evidence that takes time or adds load, so that it is collected only if a check asks for it. */
export type ExtraEvidence =
  | 'output-before-and-after' // pages and commands, before the first fault and after the last heal
  | 'output-of-survivors' // the same on the other nodes, while one is lost
  | 'records-of-survivors' // the workload's records, while a node is lost
  | 'service-clock' // the Date header of each HTTP endpoint

export interface Measures {
  /** the longest outage for each fault */
  outages?: Outage[]
  /** those that overlap none of `outages` */
  otherOutages?: Outage[]
  /** the longest outage for each fault, observer and protocol */
  sightings?: Outage[]
  convergences?: Convergence[]
  /** what clients wrote, and how much of it survived */
  made?: Tally[]
  /** ways in which the evidence is weaker than a pass suggests */
  caveats?: string[]
}

export interface Outage {
  fault: string
  node: string
  /** the fault's id */
  id: string
  /** the ids of faults that were injected together with it: they share this outage */
  alsoFaults?: string[]
  ms: number
  errorMs: number
  from: number
  to: number
  /** the observer and protocol that measured it */
  seenBy: string
  /** the service that was down, if the cluster has several and it is known which */
  service?: string
  /** what clients could not do; absent if the observer does not stand for all clients, as at one node's endpoint */
  affects?: 'reads' | 'writes' | 'kept connections'
  /** the name of the limit that applies, if not `outageMs` */
  limitName?: string
  /** in a scenario that mixes disruptions: the limit for this kind of fault, if it is stricter than the scenario's */
  ownLimit?: { limit: number; source: string }
  /** the event that it is counted from, if not the first failed request: `a majority of the nodes was back` */
  countedFrom?: string
  /** present if it began only after the fault had been healed: the longest outage before that, in ms */
  beforeHealMs?: number
  /** for one of `otherOutages`: it began with the heal, or later */
  afterHeal?: true
  /** it outlasted the fault, so `ms` is only a lower bound of the time that a failover would take */
  endedByHeal?: true
  /** present if some attempts succeeded meanwhile, as behind a load balancer with a dead backend */
  share?: Share
  /** no probe sent a request, so it is unknown whether reads worked */
  connectionsOnly?: true
}

/** The time from the heal of a fault until the cluster was healthy. */
export interface Convergence {
  fault: string
  node: string
  /** null if the cluster was not seen healthy */
  ms: number | null
  boundMs: number
}

/** The input of a check: one scenario's events and limits, and the run event if the history has one. */
export interface ScenarioView {
  scenario: string | undefined
  run: RunEvent | undefined
  begin: ScenarioEvent | undefined
  end: ScenarioEvent | undefined
  bounds: LimitValues
  events: History
  /** for an exempt check: the times whose samples and requests were taken out of the `whole` scenario */
  exempt?: { windows: { from: number; to: number }[]; whole: ScenarioView }
}

/** The verdict that the guarantee held. `at` lists the times of the evidence, in ms since the run began. */
export const pass = (why: string, ...at: number[]): Verdict => ({ verdict: 'pass', why, at })
/** The verdict that the guarantee was broken. `at` lists the times of the evidence, in ms since the run began. */
export const fail = (why: string, ...at: number[]): Verdict => ({ verdict: 'fail', why, at })
/** The verdict that the history proves neither a pass nor a failure. It never counts as a pass. */
export const unknown = (why: string, ...at: number[]): Verdict => ({ verdict: 'unknown', why, at })

/** A check's short name. The default is its id as words: `page-is-unchanged` becomes `Page is unchanged`. */
export function checkTitle({ name, title }: Pick<Check, 'name' | 'title'>): string {
  return title ?? name.replaceAll('-', ' ').replace(/^./, first => first.toUpperCase())
}

/** The checks that a user defined for a scenario, as its history describes them. */
export function customChecksIn({
  begin,
}: Pick<ScenarioView, 'begin'>): Pick<Check, 'name' | 'title' | 'statement' | 'bounds'>[] {
  return (Array.isArray(begin?.customChecks) ? begin.customChecks : [])
    .filter(check => typeof check?.name === 'string' && typeof check.statement === 'string')
    .map(({ name, title, statement }) => ({ name, ...(typeof title === 'string' && { title }), statement, bounds: [] }))
}

/** The worst outcome: fail, then unknown, then pass. An empty list gives unknown. */
export function worst(outcomes: Outcome[]): Outcome {
  if (outcomes.includes('fail')) return 'fail'
  if (outcomes.includes('unknown') || outcomes.length === 0) return 'unknown'
  return 'pass'
}

/**
 * Splits a history into its scenarios. A history without scenario events counts as one. A scenario with no end event
 * extends to the next scenario or the end of the history.
 */
export function scenariosOf(history: History): ScenarioView[] {
  return [...viewsIn(readerOf(history))]
}
