// Ends a scenario early once the check that the planted defect should break has failed. What is red by a part of the
// history mostly stays red by the whole of it; where it does not, the whole history has the last word.
import { setTimeout as sleep } from 'node:timers/promises'
import { scenariosOf, type ScenarioView } from '../../harness/check.ts'
import { milliseconds, type Duration } from '../../harness/time/duration.ts'
import { readHistory } from '../../harness/history/history.ts'
import { judgeScenario } from '../../harness/systems/checks.ts'

/** Judging takes some 0.1 s of a processor. */
const judgedEvery: Duration = '2s'
/**
 * What happened a moment ago is not all written down yet: in 52 histories a red of the first look that went again had
 * gone after 0.3 s.
 */
const writtenWithin: Duration = '500ms'

export class Foregone extends Error {
  override name = 'Foregone'
}

/**
 * Rejects with Foregone as soon as one of these checks fails by what has been seen; rejects with the signal's reason
 * when that comes first.
 */
export async function foregone({
  every = judgedEvery,
  signal,
  ...seen
}: EarlyStopOptions & { every?: Duration; signal: AbortSignal }): Promise<never> {
  for (;;) {
    await sleep(milliseconds(every), undefined, { signal })
    const red = await redForGood(seen, signal)
    if (red !== undefined) throw new Foregone(`${red} has failed already, and nothing else was asked`)
  }
}

export interface EarlyStopOptions {
  historyPath: string
  scenario: string
  checks: readonly string[]
}

/** The first of these checks that fails by what has been seen, and still does a moment later. */
export async function redForGood(seen: EarlyStopOptions, signal: AbortSignal): Promise<string | undefined> {
  const red = redAlready(seen)
  if (red === undefined) return undefined
  await sleep(milliseconds(writtenWithin), undefined, { signal })
  return redAlready(seen) === red ? red : undefined
}

function redAlready({ historyPath, scenario, checks }: EarlyStopOptions): string | undefined {
  const view = scenariosOf(readHistory(historyPath)).findLast(view => view.scenario === scenario)
  // What is seen while a fault takes hold cannot be told from what it did; and a fault that is broken off is never
  // proven.
  if (!view || view.events.some(event => event.type === 'fault' && takesHold(view, event.id))) return undefined
  return judgeScenario(view, checks).find(({ verdict }) => verdict === 'fail')?.check
}

function takesHold({ events }: ScenarioView, id: string): boolean {
  const phases = events.flatMap(event => (event.type === 'fault' && event.id === id ? event.phase : []))
  return phases.every(phase => phase === 'requested')
}
