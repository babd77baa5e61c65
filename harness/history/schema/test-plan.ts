// The event that holds a user's test plan, so that reports can follow it without the plan's file.
import { z } from 'zod'
import { messages, t, type ObjectOf } from './fields.ts'

const plannedStep = z.strictObject({
  number: z.number().describe('Its place in the case, from 1.'),
  title: z.string(),
  expected: z.string().optional(),
  warning: z.string().optional().describe('Why it may not test what its author means.'),
  digest: z.string().optional().describe('Changes if its action is edited.'),
})
export type PlannedStep = ObjectOf<typeof plannedStep>

const plannedCase = z.strictObject({
  id: z.string().describe("The user's id, as typed."),
  title: z.string(),
  preconditions: z.string().optional().describe('What must hold before its first step.'),
  expected: z.string().optional(),
  covers: z.array(z.string()).describe('The ids of the requirements that it covers.'),
  scenario: z
    .string()
    .optional()
    .describe('The id of the scenario that runs it, shared with the cases that continue it. Absent if not applicable.'),
  digest: z.string().describe('Changes if its actions or limits are edited.'),
  limits: z.record(z.string(), z.number()).optional().describe('The limits that the plan sets for it.'),
  injects: z.boolean().optional().describe('Whether it has a fault, or names a scenario.'),
  byHand: z.literal(true).optional().describe('A person may disturb the cluster, so only its steps decide it.'),
  chosen: z.boolean().describe('Whether this run was asked to run it.'),
  notApplicable: z.string().optional().describe('Why the plan says that it does not apply.'),
  steps: z.array(plannedStep).describe('Empty if the case names a scenario.'),
})
export type PlannedCase = ObjectOf<typeof plannedCase>

export const testPlanEvent = z
  .strictObject({
    t,
    type: z.literal('test-plan'),
    messages,
    title: z.string(),
    requirements: z.record(z.string(), z.string()).optional().describe('The text of each requirement, by its id.'),
    cases: z.array(plannedCase).describe('All cases of the file in its order, including those that are not run.'),
  })
  .describe('The test plan that the run follows. It comes once, after the run event.')
export type TestPlanEvent = ObjectOf<typeof testPlanEvent>
