// Derives a scenario's outcome from its verdicts and errors. An unknown verdict never counts as a pass.
import { messageOf } from '../../harness/text/error-text.ts'
import { worst } from '../../harness/check.ts'
import type { NamedVerdict } from '../../harness/checks/judge.ts'
import type { Scenario } from '../../harness/scenario/scenario.ts'
import { ExpectationFailed } from '../../harness/scenario/steps/story.ts'
import { failuresIn, whyOf } from '../../reports/verdict/reasons.ts'
import { headOf, type ScenarioResult } from './result.ts'

export interface EndedScenario {
  scenario: Pick<Scenario, 'id' | 'title' | 'covers' | 'onlyWith' | 'destroys'>
  verdicts: readonly Pick<NamedVerdict, 'check' | 'verdict' | 'why' | 'short' | 'details' | 'undecided'>[]
  /** why the body, or one of its observers, ended early */
  error?: unknown
  /** faults that could not be healed, each with how to undo it by hand */
  unhealed: readonly string[]
  interrupted: boolean
  /** after an interrupt, nothing has waited for the nodes to return */
  isRecoveryUnseen?: boolean
  /** nodes that were being removed from their cluster, or had been */
  destroying: readonly string[]
  /** how the test host was overloaded, if that may be the only reason for an inconclusive result */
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
        ? `interrupted; every fault was undone, ` +
            `but removing ${destroying.join(' and ')} from the cluster cannot be undone`
        : `interrupted; every fault was ${ended.isRecoveryUnseen ? 'undone' : 'healed'}`,
    )
  // A failed expectation has its own verdict. After any other error, the outcome of the remaining steps is unknown.
  const blind = error !== undefined && !(error instanceof ExpectationFailed)
  const outcome = worst([...verdicts.map(({ verdict }) => verdict), ...(blind ? (['unknown'] as const) : [])])
  if (outcome === 'pass') return result('pass', '')
  if (outcome === 'fail') return result('fail', whyOf('fail', failures, undefined))
  const why = whyOf('inconclusive', failures, error === undefined ? undefined : messageOf(error))
  return { ...result('inconclusive', why), ...(spoiled === undefined ? {} : { spoiled }) }
}
