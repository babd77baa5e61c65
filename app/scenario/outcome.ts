// How a scenario ended, from everything that is known of it then. Unknown is never a pass.
import { messageOf } from '../../harness/text/error-text.ts'
import { worst } from '../../harness/check.ts'
import type { NamedVerdict } from '../../harness/checks/judge.ts'
import type { Scenario } from '../../harness/scenario.ts'
import { ExpectationFailed } from '../../harness/steps/story.ts'
import { failuresIn, whyOf } from '../../reports/verdict/reasons.ts'
import { headOf, type ScenarioResult } from './result.ts'

export interface EndedScenario {
  scenario: Pick<Scenario, 'id' | 'title' | 'covers' | 'onlyWith' | 'destroys'>
  verdicts: readonly Pick<NamedVerdict, 'check' | 'verdict' | 'why' | 'short' | 'undecided'>[]
  /** why the body, or what watches it, did not come to its end */
  error?: unknown
  /** faults that could not be healed, each with how to undo it by hand */
  unhealed: readonly string[]
  interrupted: boolean
  /** nodes that were being taken out of their cluster, or had been */
  destroying: readonly string[]
  /** how late the host was, or what it made the browser drop, where that alone may be why nothing was shown */
  spoiled?: string | undefined
}

export function scenarioResultOf(ended: EndedScenario): ScenarioResult {
  const { scenario, verdicts, error, unhealed, interrupted, destroying, spoiled } = ended
  const failures = failuresIn(verdicts)
  const result = (verdict: ScenarioResult['verdict'], why: string): ScenarioResult => ({
    ...headOf(scenario),
    verdict,
    why,
    failures,
    ...(error === undefined ? {} : { endedEarly: messageOf(error) }),
    clusterInDoubt:
      failures.length > 0 || error !== undefined || unhealed.length > 0 || scenario.destroys === 'for good',
  })
  if (unhealed.length > 0) return result('unhealed', unhealed.join('\n'))
  if (interrupted)
    return result(
      'interrupted',
      destroying.length > 0
        ? `interrupted; every fault was healed, but ${destroying.join(' and ')} had been, or was being, taken out of the cluster: nothing undoes that`
        : 'interrupted; everything was healed',
    )
  // An expectation that failed has a verdict of its own; any other error leaves open what would have been seen.
  const blind = error !== undefined && !(error instanceof ExpectationFailed)
  const outcome = worst([...verdicts.map(({ verdict }) => verdict), ...(blind ? (['unknown'] as const) : [])])
  if (outcome === 'pass') return result('pass', '')
  if (outcome === 'fail') return result('fail', whyOf('fail', failures, undefined))
  const why = whyOf('inconclusive', failures, error === undefined ? undefined : messageOf(error))
  return { ...result('inconclusive', why), ...(spoiled === undefined ? {} : { spoiled }) }
}
