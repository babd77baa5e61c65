// Has a person confirm the preconditions of a case before its first step.
import { message } from '../../../harness/message.ts'
import type { Story } from '../../../harness/scenario/steps/story.ts'
import { hasManualSteps } from './by-hand.ts'
import type { Case } from './schema.ts'

/** Only a case that needs a person anyway waits for one. It does not start if they cannot be met. */
export async function confirmPreconditions(story: Story, testCase: Case): Promise<void> {
  const { id, preconditions } = testCase
  if (preconditions === undefined || !hasManualSteps(testCase)) return
  const values = { id, preconditions }
  const text = message('step.plan-prepare', 'Ensure the preconditions of case {id}: {preconditions}', values)
  await story.ask({ text, task: true })
}
