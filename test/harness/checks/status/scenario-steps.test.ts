// One step without its expected result fails the check, and an undecided or missing step is no pass.
import { expect, test } from 'vitest'
import { scenarioSteps } from '../../../../harness/checks/status/scenario-steps.ts'
import { viewOf } from '../literal.ts'

test.for([
  { outcomes: ['pass', 'pass'], verdict: 'pass' },
  { outcomes: ['pass', 'fail', 'pass'], verdict: 'fail' },
  { outcomes: ['pass', 'unknown'], verdict: 'unknown' },
  { outcomes: [], verdict: 'unknown' },
])('steps that end in $outcomes: $verdict', ({ outcomes, verdict }) => {
  const steps = outcomes.map((outcome, index) => {
    const step = { type: 'step', step: `#${index}`, title: 'status on a', check: scenarioSteps.name }
    return [
      { ...step, t: index * 1000, phase: 'begin' },
      { ...step, t: index * 1000 + 500, phase: 'end', outcome },
    ]
  })
  expect(scenarioSteps.judge(viewOf({}, ...steps)).verdict).toBe(verdict)
})
