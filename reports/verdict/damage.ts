// What shows that a history is incomplete. A run with any such damage is never a pass.
import { framesOf, isIn, type ScenarioHead } from '../../harness/history/frames.ts'
import type { History, HistoryEvent } from '../../harness/history/history.ts'
import type { HistoryReader } from '../../harness/history/reader.ts'
import { count, precise, sayFirst } from '../say.ts'
import type { ObservedScenario } from './observed.ts'
import type { CheckVerdict } from './recorded.ts'

interface Expected {
  /** Haywire wrote this history, so it has a run event and frames every fault with a scenario */
  fromRun: boolean
  /** the recorded verdicts are used, so every event that they were based on must still be there */
  countLines: boolean
}

export function damageIn(history: HistoryReader, { fromRun, countLines }: Expected): string[] {
  if (history.length === 0) return ['the history is empty']
  const { outline } = history
  const views = framesOf(outline).filter(({ begin }) => begin !== undefined || !fromRun)
  const run = outline.find(event => event.type === 'run')
  const end = outline.find(event => event.type === 'end')
  const lost = end && countLines ? end.events - countedEvents(history) : 0
  const stops = `the history stops at ${precise(history.lastT)}`
  const unended = views
    .filter(view => view.begin && !view.end)
    .map(({ scenario }) => scenario)
    .filter(scenario => !end?.scenarios.some(({ id, unfinished }) => unfinished && id === scenario))
  const outside = outline
    .filter(event => event.type === 'fault' && event.phase === 'requested')
    .filter(fault => !views.some(frame => isIn(frame, fault)))
  return [
    ...(fromRun && !run ? ['the first line of the history is missing'] : []),
    ...(run?.plan && !end ? [`the run has no end: ${stops}`] : []),
    ...unended.map(scenario => `the scenario ${scenario} has no end in the history`),
    ...withoutBegin(outline, views).map(scenario => `the scenario ${scenario} has no start in the history`),
    ...outside
      .slice(0, 1)
      .map(({ t }) => `the history has ${count(outside.length, 'fault')} outside any scenario, from ${precise(t)}`),
    ...(lost > 0 ? [`the history lacks ${count(lost, 'event')} of the ${end?.events} that the run wrote`] : []),
  ]
}

/** Whether the history of a test plan just stops: only its last scenario may lack its end, and none lacks its start. */
export function isKilledPlan(outline: HistoryReader['outline']): boolean {
  const has = (type: HistoryEvent['type']): boolean => outline.some(event => event.type === type)
  if (!has('run') || !has('test-plan') || has('end')) return false
  const frames = framesOf(outline)
  return frames.slice(0, -1).every(({ end }) => end) && withoutBegin(outline, frames).length === 0
}

/** The number that the `end` event records. People may add remarks at any time. */
export function countedEvents({ length, outline }: HistoryReader): number {
  return length - outline.filter(({ type }) => type === 'remark' || type === 'end').length
}

/** Each check of a scenario has a verdict, unless it says why it could not be checked. */
export function missingVerdicts(view: ObservedScenario, verdicts: CheckVerdict[]): string[] {
  const due = [...view.unwatched.keys()].filter(name => !view.unusedChecks?.includes(name))
  const missing = due.filter(
    name => !verdicts.some(({ check }) => check === name) && view.unwatched.get(name) === undefined,
  )
  return missing.length === 0 ? [] : [`the history lacks verdicts of ${view.scenario}: ${sayFirst(missing)}`]
}

function withoutBegin(history: History, views: ScenarioHead[]): string[] {
  const orphaned = (event: HistoryEvent): string | string[] =>
    event.type === 'scenario' && !views.some(({ begin, end }) => event === begin || event === end) ? event.scenario : []
  return [...new Set(history.flatMap(orphaned))]
}
