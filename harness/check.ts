// A check is a pure function of the history: pass, fail or unknown, and why. Unknown is never green.
import type {
  LimitValues,
  History,
  HistoryEvent,
  Outcome,
  RunEvent,
  ScenarioEvent,
  VerdictEvent,
} from './history/history.ts'
import type { Need } from './needs.ts'
import type { Tally } from './presentation.ts'
import type { Tolerance } from './tolerance.ts'

/** The result of a check: pass, fail or unknown, with the reason and the times that it rests on. */
export type Verdict = Pick<VerdictEvent, 'short' | 'undecided' | 'told' | 'tolerances'> & {
  verdict: Outcome
  /** for a person at 3 a.m.: expected, observed, since which fault */
  why: string
  /** the times (ms since the run's start) that the verdict rests on; empty for a pass without a single moment */
  at: number[]
  /** of a failure that is nothing but missed time limits, each of them; an overloaded host may explain these */
  missedLimits?: MissedLimit[]
}

/** Something that happened, or that ended, later than its limit. */
export interface MissedLimit {
  /** how much later than the limit, in ms */
  byMs: number
  /** the time that was measured */
  from: number
  to: number
}

/** A guarantee that Haywire verifies after a scenario, as a pure function of the recorded history. */
export interface Check {
  /** a statement that ought to be true: `one-active-at-a-time` */
  name: string
  /** a short name, such as `No split brain`; `checkTitle` supplies the default */
  title?: string
  /** one sentence for people */
  statement: string
  /** the limits that it judges by, by their names in the history: reports and `haywire list` show them beside it */
  bounds: string[]
  /** what it does not count against a cluster */
  tolerances?: readonly Tolerance[]
  /**
   * capabilities of the target without which nobody can see what it judges: there it is not promised, and the history
   * says so
   */
  needs?: Need[]
  /**
   * whether the history holds anything that this check is about; asked only where nobody said which checks to judge by
   */
  applies(view: ScenarioView): boolean
  /** why nobody could see what it judges, where that came out only as the scenario ran: it is no promise there */
  unwatched?(view: ScenarioView): string | undefined
  judge(view: ScenarioView): Verdict
  /** What it measured on the way: the figures of a run. */
  measure?(view: ScenarioView): Measures
}

export interface Measures {
  /** for each fault the longest */
  outages?: Outage[]
  /** for each fault the longest as each place and protocol saw it */
  sightings?: Outage[]
  convergences?: Convergence[]
  /** what clients made, and what became of it */
  made?: Tally[]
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
  /** the place and protocol that saw it so */
  seenBy: string
  /** what clients could not do; absent if the observer does not stand for all clients, as at one node's endpoint */
  affects?: 'reads' | 'writes' | 'kept connections'
  /** the name of the limit that it is held to, if that is not `outageMs` */
  limitName?: string
  /** what it is counted from, where that is not the first attempt in vain: `a majority of the nodes was back` */
  countedFrom?: string
}

/** From the heal of a fault to a whole cluster. */
export interface Convergence {
  fault: string
  node: string
  /** null: it is not known that it was whole */
  ms: number | null
  boundMs: number
}

/**
 * What a check gets to see: one scenario's part of the history, its bounds, and the run's description where there is
 * one.
 */
export interface ScenarioView {
  scenario: string | undefined
  run: RunEvent | undefined
  begin: ScenarioEvent | undefined
  end: ScenarioEvent | undefined
  bounds: LimitValues
  events: History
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

/** The worst of several: fail before unknown before pass; nothing at all is unknown. */
export function worst(outcomes: Outcome[]): Outcome {
  if (outcomes.includes('fail')) return 'fail'
  if (outcomes.includes('unknown') || outcomes.length === 0) return 'unknown'
  return 'pass'
}

/**
 * The history cut into its scenarios; a history without scenario events is one. A scenario that never ended runs to the
 * end of the file.
 */
export function scenariosOf(history: History): ScenarioView[] {
  const run = history.find(event => event.type === 'run')
  const begins = history.filter((event): event is ScenarioEvent => event.type === 'scenario' && event.phase === 'begin')
  if (begins.length === 0)
    return [
      view(
        run,
        undefined,
        undefined,
        history.filter(event => event.type !== 'run'),
      ),
    ]
  return begins.map((begin, index) => {
    const next = begins[index + 1]
    const end = history.find(
      (event): event is ScenarioEvent =>
        event.type === 'scenario' &&
        event.phase === 'end' &&
        event.scenario === begin.scenario &&
        event.t >= begin.t &&
        (!next || event.t <= next.t),
    )
    const until = end?.t ?? next?.t ?? Infinity
    return view(
      run,
      begin,
      end,
      history.filter(event => event.t >= begin.t && event.t <= until && event.type !== 'run'),
    )
  })
}

function view(
  run: RunEvent | undefined,
  begin: ScenarioEvent | undefined,
  end: ScenarioEvent | undefined,
  events: readonly HistoryEvent[],
): ScenarioView {
  return { scenario: begin?.scenario, run, begin, end, bounds: { ...run?.bounds, ...begin?.bounds }, events }
}
