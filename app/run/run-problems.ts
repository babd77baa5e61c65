// Applies the problems of a whole run to the results of its scenarios.
import type { ScenarioResult } from '../scenario/result.ts'

interface RunProblems {
  /** why the probes may have missed something */
  blind: string | undefined
  /** what is still not undone at the end of the run */
  open: string[]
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
    return blind !== undefined && result.verdict === 'pass'
      ? { ...result, verdict: 'inconclusive', why: blind, clusterInDoubt: true }
      : result
  })
}
