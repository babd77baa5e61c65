// Applies the problems of a whole run to the results of its scenarios.
import type { HistoryWriter } from '../../harness/history/history.ts'
import { HistoryFile } from '../../harness/history/reader.ts'
import { sayAfterBootByHand } from '../../harness/leases/after-boot.ts'
import {
  notReturned,
  openLeases,
  owedAfterBoot,
  type Journal,
  type JournalLease,
} from '../../harness/leases/journal.ts'
import { sayNotReturned } from '../../harness/leases/returns.ts'
import type { Scenario } from '../../harness/scenario/scenario.ts'
import { faultKinds } from '../../harness/systems/index.ts'
import { configurationText } from '../scenario/configuration.ts'
import { unfinished, type ScenarioResult } from '../scenario/result.ts'
import { judgeKilled } from './killed.ts'
import type { FromRunner } from './runner.ts'

interface RunProblems {
  /** why the probes may have missed something */
  blind: string | undefined
  /** what is still not undone at the end of the run */
  open: string[]
}

/**
 * Each scenario's result, and any error outside the scenarios, which may have hidden something from them. If the
 * runner died within a scenario, those before it keep their results.
 */
export function resultsOf(
  scenarios: Scenario[],
  { results, errors, died }: FromRunner,
  history: { path: string; writer: HistoryWriter },
): Pick<RunProblems, 'blind'> & { results: ScenarioResult[] } {
  const why = errors.join('\n')
  const isCutShort = died && results.length < scenarios.length
  const missing = isCutShort
    ? judgeKilled(new HistoryFile(history.path), history.writer, why)
    : (scenario: Scenario) => unfinished(scenario, why || 'the runner exited without a result for this scenario')
  return {
    results: scenarios.map(scenario => results.find(({ id }) => id === scenario.id) ?? missing(scenario)),
    blind: isCutShort || why === '' ? undefined : why,
  }
}

/** A second Ctrl-C kills the runner, which is no crash. Its failures stay listed. */
export function asInterrupted(result: ScenarioResult): ScenarioResult {
  return result.unfinished ? { ...result, verdict: 'interrupted', why: 'interrupted twice' } : result
}

/**
 * Active faults make every result unhealed, unless a scenario has reported them as its own. A crash of the probes makes
 * a pass inconclusive. Neither is caused by an overloaded host, so neither allows a rerun.
 */
export function withRunProblems(results: ScenarioResult[], { blind, open }: RunProblems): ScenarioResult[] {
  const isReported = results.some(({ verdict }) => verdict === 'unhealed')
  if (open.length === 0 && blind === undefined) return results
  return results.map(({ spoiled: _, ...result }) => {
    if (open.length > 0 && !isReported)
      return { ...result, verdict: 'unhealed', why: open.join('\n'), clusterInDoubt: true }
    if (result.failures.some(({ expected }) => expected)) return { ...result, doubt: blind }
    return blind !== undefined && result.verdict === 'pass'
      ? { ...result, verdict: 'inconclusive', why: blind, clusterInDoubt: true }
      : result
  })
}

/** Lists what has not been undone, with instructions for undoing it by hand. */
export function stillOpen(journal: Journal): string[] {
  const state = journal.read()
  const away = notReturned(state)
  return [
    ...openLeases(state).map(inForce),
    ...state.fenced.map(node => `  ${node} was powered off during a fault\n    by hand: switch ${node} on`),
    ...owedAfterBoot(state).map(node => `  ${node} has not rejoined\n    by hand: ${sayAfterBootByHand(node)}`),
    ...(away.length > 0 ? [`  ${sayNotReturned(away).replaceAll('\n', '\n  ')}`] : []),
    ...state.made.map(prefix => `  test data is left\n    by hand: delete everything whose name starts with ${prefix}`),
    ...(state.configuration?.phase === 'changed'
      ? [`  ${configurationText(state.configuration).replaceAll('\n', '\n  ')}`]
      : []),
  ]
}

function inForce({ id, fault }: JournalLease): string {
  const undo = faultKinds[fault.kind]?.undo(fault.parameters, fault.node, id) ?? 'unknown to this version'
  return `  still active on ${fault.node}: ${fault.title}\n    by hand: ${undo}`
}
