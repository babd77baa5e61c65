// Builds the data that every report shows from a history and its verdict, so that no report interprets events itself.
import { customChecksIn, worst } from '../harness/check.ts'
import { framesOf, isIn, viewOf, type ScenarioFrame } from '../harness/history/frames.ts'
import type {
  LimitValues,
  Evidence,
  FaultEvent,
  FaultPhase,
  History,
  Outcome,
  RunEvent,
  StepEvent,
} from '../harness/history/history.ts'
import { readerOf, type HistoryReader, type HistorySource } from '../harness/history/reader.ts'
import type { Tally, Presentation } from '../harness/presentation.ts'
import { keySamplesIn, primariesIn, rowsOf, type Row } from './lanes.ts'
import { assertionsOf, sayOthers, type Assertions } from './assertions.ts'
import { productVersionsIn } from './cluster-kind.ts'
import type { Glossary, GlossaryCheck, PhaseLine } from './glossary.ts'
import type { Ending, RecordedOutage } from './run-file.ts'
import { inShort } from './say.ts'
import { titleIn } from './verdict/check-titles.ts'
import type { JudgedRun } from './verdict/conclusion.ts'
import { sayBreakdown } from './verdict/figures.ts'
import { reasonsOf, sayReasons, type Reason } from './verdict/reasons.ts'
import { recordedVerdicts, worstOfEach, type CheckVerdict } from './verdict/recorded.ts'
import { requirementResults, type RequirementResult } from './verdict/requirements.ts'
import { checkedIn, combinedScope, notCheckedTitle, type RunScope, type Scope } from './verdict/scope.ts'
import type { JudgedScenario } from './verdict/verdict.ts'
import { topicIn } from './verdict/topics.ts'
import { displayId } from '../harness/history/stored-ids.ts'
import { haywireCommand } from '../harness/host/installation.ts'

export { together } from './verdict/figures.ts'
export type { Glossary, Reason }

export interface Report {
  run: string
  ending: Ending
  exitCode: number
  /** why it did not pass */
  reasons: Reason[]
  scope: RunScope
  /** what is missing from its history or evidence */
  damage: string[]
  remainingChanges?: JudgedRun['remainingChanges']
  /** checks that judge the whole run instead of one scenario */
  runChecks: CheckReport[]
  target: {
    name: string
    system: string
    twin: boolean
    twinOf?: string
    simulator?: boolean
    /** the endpoints that clients connect to */
    endpoints: { name: string; address: string }[]
    nodes: { name: string; addresses: Record<string, string> }[]
  }
  versions: Record<string, string>
  /** as the product reported them */
  productVersions: string[]
  seed: number
  startedAt: string
  lengthMs: number
  again: string
  planted: { name: string; what: string }[]
  without: string[]
  leftOut: { id: string; why: string }[]
  scenarios: ScenarioReport[]
  /** all that the product's documents state or a scenario covers, tested or not */
  requirements: RequirementResult[]
  made: Tally[]
  /** the successive primaries, if the service moves between nodes */
  primaries: { name: string; nodes: string[] } | undefined
  /**
   * Reads the events of a period, and what each observer saw in and just around it. A whole run may not fit in memory,
   * so call it for one scenario at a time and keep neither.
   */
  read: (period: { from: number; to: number }) => { events: History; rows: Row[]; phases: () => PhaseLine[] }
  presentation: Pick<Presentation, 'product' | 'legend' | 'allWrites'>
}

export interface ScenarioReport {
  id: string
  system: string
  title: string
  /** the expected result, in its author's words */
  expected?: string
  ending: Ending
  countsAs?: JudgedScenario['countsAs']
  uncovered?: JudgedScenario['uncovered']
  unexplained?: JudgedScenario['unexplained']
  flaky?: true
  /** the full text, as in run.json */
  why: string
  reasons: Reason[]
  /** the error that ended it early */
  endedEarly: string | undefined
  /** what went wrong besides the checks, such as a fault that never took effect */
  causes?: string[]
  from: number
  to: number
  rows: RowReport[]
  /** consecutive steps, grouped by stage */
  stages: StageReport[]
  checks: CheckReport[]
  scope: Scope
  /** what was not checked; `name` is empty for a single assertion of a check that was otherwise judged */
  unseen: { name: string; title: string; statement: string; why: string; notApplicable?: true }[]
  faults: FaultReport[]
  outages: OutageReport[]
  made: Tally[]
  limits: LimitReport[]
}

interface LimitReport {
  name: string
  limit: number
  source: string
}

export interface RowReport extends RequirementResult {
  provenBy: string[]
}

interface StageReport {
  stage: string
  from: number
  to: number
  outcome: Outcome | undefined
  steps: StepReport[]
}

export interface StepReport extends Pick<
  StepEvent,
  'planStep' | 'attested' | 'unseen' | 'productError' | 'timing' | 'change' | 'undoes' | 'notNeeded'
> {
  step: string
  title: string
  stage: string
  from: number
  /** `undefined`: it never ended */
  to: number | undefined
  check?: string
  rows: string[]
  expected?: string
  observed?: string
  /** the last observation of a wait that failed */
  seenLast?: string
  within?: string
  for?: string
  outcome?: Outcome
  /** why its assertion was left out */
  notChecked?: string
  evidence: Evidence[]
}

export interface CheckReport extends Pick<GlossaryCheck, 'topic' | 'finalState'> {
  name: string
  /** the short name: `No split brain` */
  title: string
  statement: string
  verdict: Outcome
  why: string
  /** `why` in one line, if that is shorter */
  short?: string
  /** the lines that `short` leaves out: the proof, and further findings */
  details?: string[]
  /** `why` without the part that all checks share, and without the sources of limits */
  told: string
  /** set if the verdict comes from the scenario's assertions */
  assertions?: Assertions
  /** why the check is inconclusive despite `told` */
  undecided?: 'ended early' | 'late host'
  at: number[]
  limits: LimitReport[]
}

export interface FaultReport {
  id: string
  fault: string
  node: string
  /** what it does: `isolate primary-node from every network` */
  title: string
  /** the description of this kind of fault, including what it cannot show */
  what: string
  /** it is a graceful stop or a switchover, not a failure */
  graceful?: true
  phases: Partial<Record<FaultPhase, { t: number; detail: string }>>
  /** a person injected it, at some time before its proof */
  byHand?: true
}

export interface OutageReport extends RecordedOutage {
  title: string
  boundMs: number | undefined
  /** the outage as each observer saw it */
  sightings: RecordedOutage[]
  /** `reads 3.80 s, writes 16.00 s`; empty if they do not differ */
  breakdown: string
}

/** A state at the edge of a period comes from a sample outside it. The slowest probes sample every 5 s. */
const aroundMs = 10_000

export function reportOf(source: HistorySource, run: JudgedRun, glossary: Glossary): Report {
  const history = readerOf(source)
  const begin = history.outline.find(event => event.type === 'run')
  const system = begin?.target.system ?? systemOf(run.scenarios[0]?.id ?? '')
  const presentation = glossary.systems[system]
  const nodes = begin?.target.nodes ?? []
  const names = nodes.map(({ name }) => name)
  const rowsIn = (events: History): Row[] => (presentation ? rowsOf(events, presentation, names) : [])
  const rows = rowsIn(presentation ? keySamplesIn(history, presentation) : [])
  const verdicts = Map.groupBy(recordedVerdicts(history.outline), ({ scenario }) => scenario)
  const known = { history, verdicts, begin, run, glossary, rows, checks: presentation?.checks ?? [] }
  const hasEvents = history.length > (begin ? 1 : 0)
  const scenarios = framesOf(history.outline).flatMap(view => {
    // If no scenario began, the probes still show what the first one waited for.
    const judged = run.scenarios.find(({ id }) => id === (view.scenario ?? id))
    return judged && hasEvents ? scenarioReport(view, judged, known) : []
  })
  const all = [...scenarios, ...neverBegun(run, scenarios, glossary)]
  const documented = Object.keys(glossary.rows).filter(id => glossary.rows[id]?.system === system)
  return {
    run: run.run ?? begin?.run ?? 'run',
    ending: run.verdict,
    exitCode: run.exitCode,
    reasons: reasonsOfRun(run, all),
    scope: run.scope,
    damage: run.damage,
    remainingChanges: run.remainingChanges,
    runChecks: checksOf(run.runChecks, { limits: [], known: known.checks }),
    target: {
      name: run.target,
      system,
      twin: begin?.target.twin ?? false,
      ...(begin?.target.twinOf && { twinOf: begin.target.twinOf }),
      ...(begin?.target.simulator && { simulator: true }),
      endpoints: (begin && presentation?.addresses(begin.target)) ?? [],
      nodes,
    },
    versions: run.versions,
    productVersions: productVersionsIn(history.outline),
    seed: run.seed,
    startedAt: begin?.clock.utc ?? run.startedAt,
    lengthMs: history.lastT,
    again:
      run.rerun ??
      run.again ??
      `${haywireCommand()} run ${run.scenarios.map(({ id }) => id).join(' ')} --target ${run.target}`,
    planted: run.planted ?? [],
    without: run.without ?? [],
    leftOut: run.leftOut ?? [],
    scenarios: all,
    requirements: requirementResults([...all.flatMap(one => one.rows), ...rowsProven(documented, [], glossary)]),
    made: run.made,
    primaries: primariesIn(rows),
    read: period => {
      const around = history.between(period.from - aroundMs, period.to + aroundMs)
      const events = around.filter(event => isIn(period, event))
      const frame = framesOf(history.outline).findLast(({ from }) => from <= period.from)
      return { events, rows: rowsIn(around), phases: () => (frame && glossary.phases?.({ ...frame, events })) ?? [] }
    },
    presentation: {
      product: presentation?.product,
      legend: presentation?.legend ?? {},
      allWrites: presentation?.allWrites ?? [],
    },
  }
}

function neverBegun(run: JudgedRun, begun: ScenarioReport[], glossary: Glossary): ScenarioReport[] {
  return run.scenarios
    .filter(({ id }) => !begun.some(scenario => scenario.id === id))
    .map(scenario => {
      const { id, title, verdict: ending, countsAs, unexplained, why, covers, scope } = scenario
      const blank = blankScenario({ id, system: systemOf(id), title, ending, reasons: reasonsOf(scenario) })
      return { ...blank, countsAs, unexplained, why, rows: rowsProven(covers, [], glossary), scope }
    })
}

/** A scenario of which nothing was recorded. */
export function blankScenario(
  head: Pick<ScenarioReport, 'id' | 'system' | 'title' | 'ending' | 'reasons'>,
): ScenarioReport {
  const lists = { rows: [], stages: [], checks: [], unseen: [], faults: [], outages: [], made: [], limits: [] }
  return {
    ...head,
    ...lists,
    why: sayReasons(head.reasons),
    endedEarly: undefined,
    from: 0,
    to: 0,
    scope: combinedScope([]),
  }
}

interface Known {
  history: HistoryReader
  /** by scenario */
  verdicts: Map<string | undefined, CheckVerdict[]>
  begin: RunEvent | undefined
  run: JudgedRun
  glossary: Glossary
  rows: Row[]
  checks: readonly GlossaryCheck[]
}

function scenarioReport(view: ScenarioFrame, inRun: JudgedScenario, known: Known): ScenarioReport {
  const { history, begin, run, glossary, rows } = known
  const { id, scope } = inRun
  const limits = limitsOf(view.bounds, { ...begin?.boundSources, ...view.begin?.boundSources })
  const error = view.end?.error
  const events = history.outline.filter(event => isIn(view, event))
  // The checks that an expected failure cut short are listed as not checked.
  const verdicts = worstOfEach(known.verdicts.get(id) ?? []).filter(
    ({ verdict }) => verdict !== 'unknown' || inRun.countsAs !== 'pass',
  )
  const judged = checksOf(checkedIn(view, verdicts), {
    limits,
    known: [...customChecksIn(view), ...known.checks],
  })
  const steps = stepsOf(events, judged)
  const checks = judged.map(check => ({ ...check, assertions: assertionsOf(check, steps) }))
  const faults = faultsOf(events, glossary)
  return {
    id,
    system: systemOf(id),
    title: inRun.title,
    expected: view.begin?.expected,
    ending: inRun.verdict,
    countsAs: inRun.countsAs,
    uncovered: inRun.uncovered,
    unexplained: inRun.unexplained,
    flaky: inRun.flaky,
    why: inRun.why,
    reasons: reasonsOf(inRun).map(reason => readable(reason, checks, limits)),
    endedEarly: error,
    ...(inRun.causes && { causes: inRun.causes }),
    from: view.begin?.t ?? viewOf(view, history).events[0]?.t ?? 0,
    to: Math.min(view.to, history.lastT),
    rows: rowsProven(
      [...new Set([...(view.begin?.covers ?? inRun.covers), ...steps.flatMap(step => step.rows)])],
      steps,
      glossary,
    ),
    stages: stagesOf(steps),
    checks,
    scope,
    unseen: scope.notChecked.map(item => {
      const name = 'check' in item ? item.check : ''
      const statement = known.checks.find(check => check.name === name)?.statement ?? ''
      return { name, title: notCheckedTitle(item), statement, why: item.why, notApplicable: item.notApplicable }
    }),
    faults,
    outages: outagesOf(run, faults, rows),
    made: inRun.made ?? [],
    limits,
  }
}

/** Shortens a reason: summarizes assertions by the first failure, and drops the sources of limits. */
function readable(reason: Reason, checks: CheckReport[], limits: LimitReport[]): Reason {
  const { assertions, undecided } = checks.find(({ name }) => name === reason.check) ?? {}
  const why =
    assertions && !undecided ? [assertions.summary, sayOthers(assertions)].filter(Boolean).join('\n') : reason.why
  const short = reason.short && withoutSources(reason.short, limits)
  return { ...reason, why: withoutSources(why, limits), ...(short && { short }) }
}

/** If there are several scenarios, each has one line here and the rest in its own section. */
function reasonsOfRun({ reasons }: JudgedRun, scenarios: ScenarioReport[]): Reason[] {
  const [only] = scenarios.length === 1 ? scenarios : []
  if (only) return reasons.map(reason => readable(reason, only.checks, only.limits))
  return reasons.flatMap((reason, index) => {
    const scenario = scenarios.find(({ id }) => id === reason.scenario)
    if (!scenario) return [reason]
    if (reasons[index - 1]?.scenario === scenario.id) return []
    const [first = reason, ...more] = scenario.reasons
    const said = [scenario.title, first.title ?? first.check, inShort(first)].filter(Boolean).join(': ')
    return [{ why: `${said}${more.length > 0 ? ` (and ${more.length} more)` : ''}` }]
  })
}

function systemOf(id: string): string {
  return id.split('/')[0] ?? id
}

/** A failed assertion is shown as inconclusive if its check is, for example because the test host was overloaded. */
function stepsOf(events: History, checks: CheckReport[]): StepReport[] {
  const tolerated = new Set(checks.flatMap(({ name, verdict }) => (verdict === 'unknown' ? name : [])))
  const steps = new Map<string, StepReport>()
  for (const event of events) {
    if (event.type !== 'step') continue
    const known = steps.get(event.step)
    const step = stepReport(event, event.phase === 'begin' ? undefined : event.t)
    if (step.outcome === 'fail' && step.check !== undefined && tolerated.has(step.check)) step.outcome = 'unknown'
    steps.set(event.step, event.phase === 'begin' ? step : { ...step, from: known?.from ?? event.t })
  }
  return [...steps.values()].sort((a, b) => a.from - b.from)
}

function stepReport(event: StepEvent, to: number | undefined): StepReport {
  const { t, step, title, stage, check, rows, expected, observed, seenLast, outcome, evidence } = event
  return {
    step,
    title,
    stage: stage ?? 'observe',
    from: t,
    to,
    check,
    rows: rows ?? [],
    expected,
    observed,
    seenLast,
    within: event.within,
    for: event.for,
    outcome,
    planStep: event.planStep,
    attested: event.attested,
    unseen: event.unseen,
    productError: event.productError,
    timing: event.timing,
    change: event.change,
    undoes: event.undoes,
    notNeeded: event.notNeeded,
    notChecked: event.unwatched ?? event.messages?.find(({ id }) => id === 'step.taken-out')?.text,
    evidence: evidence ?? [],
  }
}

function stagesOf(steps: StepReport[]): StageReport[] {
  const stages: StageReport[] = []
  for (const step of steps) {
    const last = stages.at(-1)
    if (last?.stage === step.stage) last.steps.push(step)
    else stages.push({ stage: step.stage, from: step.from, to: step.from, outcome: undefined, steps: [step] })
  }
  return stages.map(stage => {
    const outcomes = stage.steps.flatMap(step => step.outcome ?? [])
    return {
      ...stage,
      to: Math.max(...stage.steps.map(step => step.to ?? step.from)),
      outcome: outcomes.length > 0 ? worst(outcomes) : undefined,
    }
  })
}

function rowsProven(ids: string[], steps: StepReport[], glossary: Glossary): RowReport[] {
  return ids.map(id => {
    const proofs = steps.filter(step => step.rows.includes(id) && step.outcome !== undefined)
    return {
      id,
      statement: glossary.rows[id]?.statement ?? '',
      source: glossary.rows[id]?.source ?? '',
      optional: glossary.rows[id]?.optional,
      outcome: proofs.length > 0 ? worst(proofs.map(step => step.outcome ?? 'unknown')) : undefined,
      provenBy: proofs.map(step => step.step),
    }
  })
}

function checksOf(
  verdicts: CheckVerdict[],
  { limits, known }: { limits: LimitReport[]; known: Known['checks'] },
): CheckReport[] {
  return verdicts.map(event => {
    const { check, verdict, why, short, details, at } = event
    const { told = why, undecided } = event
    const { statement = '', bounds: names = [], finalState } = known.find(({ name }) => name === check) ?? {}
    return {
      name: check,
      title: titleIn(known, check),
      ...topicIn(known, check),
      ...(finalState && { finalState }),
      statement,
      verdict,
      why,
      ...(short === undefined ? {} : { short: withoutSources(short, limits) }),
      ...(details && { details: details.map(line => withoutSources(line, limits)) }),
      told: withoutSources(told, limits),
      ...(undecided === undefined ? {} : { undecided }),
      at,
      limits: limits.filter(({ name }) => names.includes(name)),
    }
  })
}

/** Drops each parenthesis that cites the recorded source of a limit, because the report lists the sources once. */
function withoutSources(text: string, limits: LimitReport[]): string {
  return limits
    .filter(({ source }) => source !== '')
    .map(({ source }) => new RegExp(String.raw` \((?:[^():]*: )?${RegExp.escape(source)}\)`, 'g'))
    .reduce((left, citation) => left.replaceAll(citation, ''), text)
}

function limitsOf(limits: LimitValues, sources: Record<string, string>): LimitReport[] {
  return Object.entries(limits).map(([name, limit]) => ({ name, limit, source: sources[name] ?? '' }))
}

function faultsOf(events: History, glossary: Glossary): FaultReport[] {
  const faults = new Map<string, FaultReport>()
  for (const event of events) {
    if (event.type !== 'fault') continue
    const fault: FaultReport = faults.get(event.id) ?? {
      id: event.id,
      fault: event.fault,
      node: event.node,
      title: `${displayId('fault', event.fault)} ${event.node}`,
      what: event.description ?? glossary.faults[event.fault] ?? '',
      ...(isGraceful(event, glossary) && { graceful: true }),
      phases: {},
    }
    fault.phases[event.phase] ??= { t: event.t, detail: event.detail ?? '' }
    if (event.phase === 'requested' && event.detail) fault.title = event.detail
    if (event.notBefore !== undefined) fault.byHand = true
    faults.set(event.id, fault)
  }
  return [...faults.values()]
}

/** A user's own fault, which has a description, may stop a node in any way. */
function isGraceful({ fault, effect, description }: FaultEvent, { gracefulFaults = [] }: Glossary): boolean {
  return (
    gracefulFaults.includes(fault) || (description === undefined && (effect === 'stopped' || effect === 'upgraded'))
  )
}

function outagesOf(run: JudgedRun, faults: FaultReport[], rows: Row[]): OutageReport[] {
  const called = new Map(
    rows.map(({ samples: [first], name, by }) => [
      `${first?.probe}${first?.node === undefined ? '' : ` of ${first.node}`} from ${first?.from}`,
      `${name} ${by}`,
    ]),
  )
  const named = (outage: RecordedOutage): RecordedOutage => ({
    ...outage,
    seenBy: called.get(outage.seenBy ?? '') ?? outage.seenBy,
  })
  return run.outages.flatMap(outage => {
    const fault = faults.find(({ id }) => id === outage.id)
    if (!fault) return []
    const observations = run.sightings.filter(({ id }) => id === outage.id)
    const simultaneous = faults.filter(({ id }) => outage.alsoFaults?.includes(id))
    return {
      ...named(outage),
      title:
        [fault, ...simultaneous].map(({ title }) => title).join(' + ') +
        (outage.service === undefined ? '' : ` (${outage.service})`),
      ...(outage.further && {
        further: outage.further.map(one => ({ ...one, seenBy: called.get(one.seenBy) ?? one.seenBy })),
      }),
      boundMs: outage.boundMs,
      sightings: observations.map(named),
      breakdown: sayBreakdown(observations),
    }
  })
}
