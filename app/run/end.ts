// Ends a run's history with how each scenario ended, and takes the run's verdict from that history.
import { viewsIn } from '../../harness/history/frames.ts'
import type { EndEvent, HistoryWriter } from '../../harness/history/history.ts'
import type { RunContext } from '../../harness/run-context.ts'
import { BetweenScenarios } from '../../harness/systems/across-scenarios.ts'
import { now } from '../../harness/time/clock.ts'
import { countedEvents } from '../../reports/verdict/damage.ts'
import { observe } from '../../reports/verdict/observed.ts'
import { readRecord } from '../../reports/verdict/open-run.ts'
import { verdictOf, type RunVerdict } from '../../reports/verdict/verdict.ts'
import type { RunResult, ScenarioResult } from '../scenario/result.ts'
import { glossary } from './glossary.ts'

/** Call it only after all other writers of the history have stopped. */
export function endRun(
  { historyPath, runDir }: Pick<RunContext, 'historyPath' | 'runDir'>,
  writer: HistoryWriter,
  results: ScenarioResult[],
): Pick<RunResult, keyof RunVerdict> {
  const { history, damage } = readRecord(historyPath, runDir)
  const known = glossary()
  const intervals = new BetweenScenarios(history)
  const observed = Array.from(viewsIn(history), view => {
    intervals.add(view)
    return observe(view, known)
  })
  const between = intervals.verdicts().map(verdict => ({ t: now(writer.clock), type: 'verdict' as const, ...verdict }))
  writer.append(...between)
  history.add(...between)
  const end: EndEvent = {
    t: now(writer.clock),
    type: 'end',
    events: countedEvents(history),
    scenarios: results.map(({ id, verdict, why, spoiled, doubt, unfinished }) => ({
      id,
      ending: verdict,
      why,
      spoiled,
      doubt,
      unfinished,
    })),
  }
  writer.append(end)
  history.add(end)
  const verdict = verdictOf({ history, damage }, known, { observed })
  return {
    ...verdict,
    scenarios: verdict.scenarios.map(scenario => ({
      ...scenario,
      clusterInDoubt: results.find(({ id }) => id === scenario.id)?.clusterInDoubt ?? true,
    })),
  }
}
