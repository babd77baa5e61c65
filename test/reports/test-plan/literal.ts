// Writes the folder of a run that followed a test plan, from a short description of what happened in each case.
import { mkdirSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { worst } from '../../../harness/check.ts'
import {
  historyLine,
  type Ending,
  type HistoryEvent,
  type ScenarioEvent,
  type PlannedCase,
  type RunEvent,
  type StepEvent,
} from '../../../harness/history/history.ts'
import { readRuns } from '../../../reports/acceptance/runs.ts'
import { planResultsOf, type PlanResults } from '../../../reports/test-plan/results.ts'
import type { Retest } from '../../../reports/verdict/replaced.ts'
import { begin, glossary, run, temporaryFolder } from '../literal.ts'

/** An assertion with that outcome, a person's confirmation, a power-off with its heal, or a step that never began. */
type LiteralStep = keyof typeof ends | 'fault' | 'unreached'

export interface LiteralCase extends Partial<Omit<PlannedCase, 'steps' | 'scenario'>> {
  id: string
  steps?: LiteralStep[]
  /** the id of the first case of its chain */
  continues?: string
  /** the standard check for split brain fails, and cites the end of this case */
  splitBrain?: true
  /** added to the events of its assertions */
  recorded?: Pick<StepEvent, 'change' | 'timing'>
  /** how its scenario ended, if the checks do not say */
  ending?: Ending
  /** how the test host was overloaded */
  spoiled?: string
  /** of the product, as its scenario reports it */
  version?: string
  /** of its run */
  build?: string
  /** more about its scenario's checks */
  begin?: Pick<ScenarioEvent, 'unseen' | 'inapplicable'>
}

export const judgedLine = 'Database is currently the replication master'
const transcript = Array.from({ length: 80 }, (_, index) => (index === 39 ? judgedLine : `line ${index + 1}`))
const evidence = { title: 'status on b', path: 'evidence/status.txt', contentType: 'text/plain', judgedLines: [40] }

/** Returns the folder, which is named `day-1` for the run on that day. */
export function recordPlanRun(
  cases: LiteralCase[],
  { day = 1, title = 'HA acceptance', parent = temporaryFolder() } = {},
): string {
  const folder = join(parent, `day-${day}`)
  const utc = new Date(Date.UTC(2026, 10, day, 9)).toISOString()
  const chosen = cases.filter(one => plannedCase(one).chosen)
  const events: HistoryEvent[] = []
  const scenarios = [...Map.groupBy(chosen, scenarioOf)].map(([id, chain]) => {
    const ending = recordChain(id, chain, events)
    return {
      id,
      title: id,
      covers: [],
      ending,
      why: ending === 'skipped' ? 'it needs a person' : '',
      spoiled: chain[0]?.spoiled,
    }
  })
  const plan = { scenarios, askedByName: true, without: [] }
  const requirements = { 'REQ-1': 'The standby takes over' }
  const history: HistoryEvent[] = [
    { ...(begin[0] as RunEvent), clock: { monotonicNs: '0', utc }, plan },
    { t: 0, type: 'test-plan', title, requirements, cases: cases.map(plannedCase) },
    ...events,
    { t: nextT(events), type: 'end', events: events.length + 2, scenarios },
  ]
  mkdirSync(join(folder, 'evidence'), { recursive: true })
  writeFileSync(join(folder, evidence.path), transcript.join('\n'))
  writeFileSync(join(folder, 'history.jsonl'), history.map(historyLine).join(''))
  const build = cases.find(one => one.build)?.build
  writeFileSync(
    join(folder, 'run.json'),
    JSON.stringify(run('pass', { startedAt: utc, scenarios: [], ...(build && { versions: { build } }) })),
  )
  return folder
}

export function resultsIn(folders: string[], retests?: Retest[]): PlanResults {
  const runs = readRuns(new Map(folders.map(folder => [basename(folder), folder])), glossary)
  return planResultsOf(runs, retests) as PlanResults
}

function scenarioOf({ id, continues = id }: LiteralCase): string {
  return `case/${continues}`
}

function plannedCase(one: LiteralCase): PlannedCase {
  const { id, title = `Title of ${id}`, expected, covers = ['REQ-1'], digest = 'first', notApplicable } = one
  const { chosen = notApplicable === undefined, steps = ['pass'] } = one
  return {
    id,
    title,
    expected,
    covers,
    digest,
    chosen,
    limits: one.limits,
    byHand: one.byHand,
    preconditions: one.preconditions,
    injects: one.injects,
    ...(notApplicable === undefined ? { scenario: scenarioOf(one) } : { notApplicable }),
    steps: steps.map((_, index) => ({ number: index + 1, title: `Action ${index + 1}`, expected: 'b is the master' })),
  }
}

function nextT(events: HistoryEvent[]): number {
  return (events.length + 1) * 1000
}

function recordChain(scenario: string, chain: LiteralCase[], events: HistoryEvent[]): Ending {
  const ending = chain.find(one => one.ending)?.ending
  if (ending === 'skipped' || ending === 'unfit') return ending
  const first = events.length
  const limits = { bounds: { outageMs: 30_000 }, boundSources: { outageMs: 'the test plan' } }
  events.push({ t: nextT(events), type: 'scenario', scenario, phase: 'begin', ...limits, ...chain[0]?.begin })
  const cited = chain.flatMap(({ id, steps = ['pass'], splitBrain, recorded }) => {
    const start = events.length
    for (const [index, step] of steps.entries()) recordStep(step, scenario, { case: id, number: index + 1 }, events)
    for (const event of events.slice(start)) if (event.type === 'step' && event.check) Object.assign(event, recorded)
    return splitBrain ? [nextT(events) - 1000] : []
  })
  const asserted = events
    .slice(first)
    .filter(event => event.type === 'step')
    .filter(({ check, outcome }) => check && outcome)
  const stopper = asserted.find(({ outcome }) => outcome !== 'pass')
  const own = stopper?.outcome ?? 'pass'
  const standard = cited.length > 0 ? 'fail' : stopper ? 'unknown' : 'pass'
  const t = nextT(events)
  const verdict = { t, type: 'verdict', scenario } as const
  events.push(
    {
      t,
      type: 'scenario',
      scenario,
      phase: 'end',
      productVersions: chain.flatMap(({ version }) => version ?? []),
      ...(stopper && { error: 'b is a standby' }),
    },
    {
      ...verdict,
      check: 'scenario-steps',
      verdict: own,
      why: 'see the steps',
      at: (stopper ? [stopper] : asserted).map(one => one.t),
    },
    { ...verdict, check: 'one-active-at-a-time', verdict: standard, why: `${cited.length + 1} active`, at: cited },
  )
  const outcome = worst([own, standard])
  return ending ?? (outcome === 'unknown' ? 'inconclusive' : outcome)
}

function recordStep(
  kind: LiteralStep,
  scenario: string,
  planStep: NonNullable<StepEvent['planStep']>,
  events: HistoryEvent[],
): void {
  if (kind === 'unreached') return
  const step = (head: Partial<StepEvent> & { title: string }, body: () => Partial<StepEvent>): void => {
    const common = { type: 'step', step: `${scenario}#${events.length}`, stage: 'observe', ...head } as const
    events.push({ ...common, t: nextT(events), phase: 'begin' })
    const end = body()
    events.push({ ...common, t: nextT(events), phase: 'end', ...end })
  }
  step({ title: `Action ${planStep.number}`, planStep }, () => {
    if (kind === 'fault')
      for (const phase of ['requested', 'proven', 'healed', 'proven-healed'] as const)
        events.push({
          t: nextT(events),
          type: 'fault',
          id: 'f1',
          fault: 'power-off',
          node: 'a',
          phase,
          detail: 'power off a',
        })
    else step({ title: 'status on b', check: 'scenario-steps' }, () => ends[kind])
    return kind === 'fail' || kind === 'unknown' ? { outcome: kind, observed: 'it threw' } : {}
  })
}

const ends = {
  pass: { outcome: 'pass', expected: 'replication master', observed: judgedLine, evidence: [evidence] },
  fail: { outcome: 'fail', expected: 'replication master', observed: 'b is a standby', evidence: [evidence] },
  unknown: { outcome: 'unknown', observed: 'b does not answer' },
  error: { outcome: 'unknown', unseen: true, productError: true, seenLast: 'Error: no peer' },
  timeout: { outcome: 'unknown', unseen: true, productError: false },
  'unusable in an old history': { outcome: 'unknown', unseen: true },
  attested: {
    outcome: 'pass',
    observed: 'confirmed by A. Rossi: Both green',
    attested: { by: 'A. Rossi', note: 'Both green', via: 'board' },
  },
  'not checked': { unwatched: 'the page is unreadable' },
} satisfies Record<string, Partial<StepEvent>>
