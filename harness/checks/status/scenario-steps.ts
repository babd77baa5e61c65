// Each step of a user's scenario or test case has its expected result.
import { stepsCheck } from '../../history/vocabulary.ts'
import type { Check } from '../../check.ts'
import { assertedCheck } from '../analysis/steps.ts'

export const scenarioSteps: Check = assertedCheck({
  name: stepsCheck,
  title: 'Steps give the expected results',
  topic: 'expected results',
  statement: 'Each command, check and comparison in the steps gives its expected result.',
})
