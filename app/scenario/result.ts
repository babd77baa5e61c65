// The result of a scenario, and the contents of run.json.
import type { Ending, Failure, RunFile } from '../../reports/run-file.ts'
import type { JudgedScenario, RunVerdict } from '../../reports/verdict/verdict.ts'
import type { Scenario } from '../../harness/scenario/scenario.ts'

export type ScenarioVerdict = Ending

export interface ScenarioResult {
  id: string
  title: string
  /** the option that added it at the end of the run; such a scenario is not a test */
  onlyWith?: string
  verdict: ScenarioVerdict
  covers: string[]
  /** one line for people; empty for a pass */
  why: string
  /** the checks that did not pass */
  failures: Failure[]
  /** the error that ended it early */
  endedEarly?: string
  /**
   * How the test host was overloaded, if that is the only reason for an inconclusive result: no check failed and
   * everything was healed, so the scenario may be rerun.
   */
  spoiled?: string
  /** why the probes may have missed a failure besides the expected ones */
  doubt?: string | undefined
  /** the time budget or a kill kept it from running to its end */
  unfinished?: true
  /** whether the cluster may be used for the next scenario */
  clusterInDoubt: boolean
}

type Head = Pick<Scenario, 'id' | 'title' | 'covers' | 'onlyWith'>

/** The fields that describe the scenario, whatever its outcome. */
export function headOf({
  id,
  title,
  covers,
  onlyWith,
}: Head): Pick<ScenarioResult, 'id' | 'title' | 'covers' | 'onlyWith'> {
  return { id, title, covers, ...(onlyWith === undefined ? {} : { onlyWith }) }
}

/** The result of a scenario that could not be judged, because Haywire failed or its disk was full. */
export function unfinished(scenario: Head, why: string): ScenarioResult {
  return { ...headOf(scenario), verdict: 'inconclusive', why, failures: [], clusterInDoubt: true }
}

/** All of run.json, as this version writes it. */
export interface RunResult
  extends
    RunVerdict,
    Required<Omit<RunFile, keyof RunVerdict | 'takes' | OptionalField>>,
    Pick<RunFile, OptionalField> {
  scenarios: (JudgedScenario & Pick<ScenarioResult, 'clusterInDoubt'>)[]
}

type OptionalField = 'shard' | 'nodeUsage' | 'rerun' | 'resume' | 'resuming'

/** A scenario that Haywire itself interrupted is inconclusive, and is left for `--resume`. */
export function stoppedByHaywire(result: ScenarioResult, why: string): ScenarioResult {
  if (result.verdict !== 'interrupted') return result
  return { ...result, verdict: 'inconclusive', why, doubt: why, unfinished: true }
}
