// Ends a scenario early once the check that the planted defect should break has failed. A check that fails on a partial
// history usually fails on the complete one too; if not, the complete history decides.
import { setTimeout as sleep } from 'node:timers/promises'
import { scenariosOf, type ScenarioView } from '../../harness/check.ts'
import { milliseconds, type Duration } from '../../harness/time/duration.ts'
import { readHistory } from '../../harness/history/history.ts'
import { judgeScenario } from '../../harness/systems/checks.ts'

/** Judging takes about 0.1 s of CPU time. */
const judgedEvery: Duration = '2s'
/** The latest events may not be written yet. In 52 histories, every spurious failure was gone after 0.3 s. */
const writtenWithin: Duration = '500ms'

export class Foregone extends Error {
  override name = 'Foregone'

  static by(check: string): Foregone {
    return new Foregone(`${check} had already failed`)
  }
}

/** Rejects with Foregone as soon as one of these checks fails, or with the signal's reason if that comes first. */
export async function foregone({
  every = judgedEvery,
  signal,
  ...seen
}: EarlyStopOptions & { every?: Duration; signal: AbortSignal }): Promise<never> {
  for (;;) {
    await sleep(milliseconds(every), undefined, { signal })
    const red = await redForGood(seen, signal)
    if (red !== undefined) throw Foregone.by(red)
  }
}

export interface EarlyStopOptions {
  historyPath: string
  scenario: string
  checks: readonly string[]
}

/** The first of these checks that fails on the history so far, and still fails a moment later. */
export async function redForGood(seen: EarlyStopOptions, signal: AbortSignal): Promise<string | undefined> {
  const red = redAlready(seen)
  if (red === undefined) return undefined
  await sleep(milliseconds(writtenWithin), undefined, { signal })
  return redAlready(seen) === red ? red : undefined
}

function redAlready({ historyPath, scenario, checks }: EarlyStopOptions): string | undefined {
  const view = scenariosOf(readHistory(historyPath)).findLast(view => view.scenario === scenario)
  // Wait while a fault is being injected: its effects are not clear yet, and an aborted fault is never proven.
  if (!view || view.events.some(event => event.type === 'fault' && takesHold(view, event.id))) return undefined
  return judgeScenario(view, checks).find(({ verdict }) => verdict === 'fail')?.check
}

function takesHold({ events }: ScenarioView, id: string): boolean {
  const phases = events.flatMap(event => (event.type === 'fault' && event.id === id ? event.phase : []))
  return phases.every(phase => phase === 'requested')
}
