// In a case with `byHand`, a person may disturb the cluster. Haywire cannot know when or how, so the standard checks
// would take a power-off that the plan asks for as a failure. Only the steps decide, and reports name what is left out.
import { message } from '../../../harness/message.ts'
import type { Scenario } from '../../../harness/scenario/scenario.ts'
import type { Mistake } from '../../input/content.ts'
import type { Case } from './schema.ts'

const why = message(
  'reason.case-by-hand',
  'the case is done by hand, so Haywire cannot tell which disturbances are intended',
)

export function doneByHand(scenario: Scenario): Scenario {
  return {
    ...scenario,
    byHand: true,
    uses: [],
    exemptions: [],
    waived: Object.fromEntries(scenario.promises.map(check => [check, why])),
  }
}

export function hasManualSteps({ steps = [] }: Case): boolean {
  return steps.some(({ manual, task }) => (manual ?? task) !== undefined)
}

/** `first` is the case that it continues, or else the case itself. */
export function byHandMistakes(testCase: Case, first: Case): Mistake[] {
  const what = testCase.notApplicable === undefined ? mistakeIn(testCase, first) : undefined
  return what === undefined ? [] : [{ path: ['byHand'], what }]
}

function mistakeIn(testCase: Case, first: Case): string | undefined {
  const { byHand = false, steps = [], limits } = testCase
  if (byHand !== (first.byHand ?? false)) return `must be the same as in case ${first.id}, which this case continues`
  if (!byHand) return undefined
  if (steps.some(({ fault }) => fault !== undefined))
    return 'a case with a `fault` needs the standard checks; make every disturbance a `fault`, and remove `byHand`'
  if (limits) return 'no check would apply the `limits` of this case; remove one of the two keys'
  return testCase !== first || hasManualSteps(testCase) ? undefined : 'the case has no manual step; remove `byHand`'
}
