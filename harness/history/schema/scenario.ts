// The events that begin and end a scenario, and its verdicts.
import { z } from 'zod'
import { limitValues, messages, outcome, t, type ObjectOf } from './fields.ts'
import { exemptPhases } from '../vocabulary.ts'

const logs = z.strictObject({
  badNews: z.array(
    z.strictObject({ program: z.string().optional(), pattern: z.string(), why: z.string(), source: z.string() }),
  ),
  expected: z.array(
    z.strictObject({
      program: z.string().optional(),
      pattern: z.string(),
      why: z.string(),
      excusesBadNews: z.literal(true).optional(),
    }),
  ),
})

const mayDiffer = z.strictObject({
  fact: z.string().describe('A regular expression for the reading and fact: ^ha-status: Role.'),
  part: z.string().optional().describe('A regular expression for the only part of the value that may differ.'),
  alike: z.literal(true).optional().describe('The value must still be equal on all nodes.'),
  why: z.string(),
})
/**
 * State that may differ before and after the faults, such as roles, counters and times. It is stored in the history, so
 * that the history can be judged without other input.
 */
export type MayDiffer = ObjectOf<typeof mayDiffer>

const exemption = z.strictObject({
  check: z.string(),
  during: z.enum(exemptPhases).describe('Before the first fault, from each fault until the recovery, or always.'),
  why: z.string(),
})
/** A check that does not judge one phase of a scenario, with the reason. */
export type Exemption = ObjectOf<typeof exemption>

export const scenarioEvent = z
  .strictObject({
    t,
    type: z.literal('scenario'),
    messages,
    scenario: z.string(),
    phase: z.enum(['begin', 'end']),
    title: z.string().optional(),
    expected: z.string().optional().describe('The expected result, in the words of its author.'),
    promises: z.array(z.string()).optional().describe('The ids of the checks that judge it in all phases.'),
    exemptions: z.array(exemption).optional().describe('The checks that leave out a phase. They judge the others.'),
    withoutRecorder: z.literal(true).optional().describe('With begin: it starts no flight recorders.'),
    covers: z.array(z.string()).optional().describe('The ids of the requirements that it covers.'),
    bounds: limitValues.optional(),
    boundSources: z.record(z.string(), z.string()).optional().describe('The source of each limit.'),
    logs: logs
      .optional()
      .describe(
        "The fatal lines and expected errors in the product's logs, as regular expressions for a line's text " +
          'and program.',
      ),
    unseen: z
      .array(
        z.strictObject({
          check: z.string(),
          why: z.string(),
          outOfScope: z.literal(true).optional().describe('Neither the test case nor the target asks for it.'),
          needsFault: z.literal(true).optional().describe('It is missing only if the scenario injects a fault.'),
        }),
      )
      .optional()
      .describe('Checks that are left out because the target lacks a capability.'),
    inapplicable: z
      .array(z.strictObject({ check: z.string(), why: z.string() }))
      .optional()
      .describe('Checks that have nothing to judge here. Unlike those in unseen, they are not missing from a pass.'),
    disruptions: z
      .array(
        z.strictObject({
          failure: z.string(),
          affects: z.string(),
          checks: z.array(z.string()),
          bounds: limitValues,
          boundSources: z.record(z.string(), z.string()),
        }),
      )
      .optional()
      .describe('If the scenario mixes disruptions: the checks and limits for a round of faults of each kind.'),
    unwatched: z
      .record(z.string(), z.string())
      .optional()
      .describe('Readings that failed even on the healthy cluster, each with the reason. No check uses them.'),
    mayDiffer: z.array(mayDiffer).optional().describe('State that may differ before and after the faults.'),
    faultsMayOverlap: z
      .boolean()
      .optional()
      .describe('With begin: the next fault may come before the cluster has recovered from the last one.'),
    byHand: z.literal(true).optional().describe('With begin: a person may disturb the cluster during its steps.'),
    withoutFault: z.literal(true).optional().describe('With begin: it is meant to inject no fault.'),
    customChecks: z
      .array(z.strictObject({ name: z.string(), title: z.string().optional(), statement: z.string() }))
      .optional()
      .describe('The checks that a user defined. Their code is not part of the history.'),
    lessEvidence: z
      .array(z.string())
      .optional()
      .describe('Evidence that is missing because the target lacks an optional capability.'),
    steadyMs: z.number().optional().describe('How long it took to reach the steady state.'),
    productVersions: z
      .array(z.string())
      .optional()
      .describe('With end: the versions that the product has reported so far in this run.'),
    error: z.string().optional().describe('Why its body ended early.'),
    doubt: z
      .string()
      .optional()
      .describe('With end, if it has expected failures: what went wrong besides a failed check or assertion.'),
  })
  .describe('The beginning or end of a scenario. A history without these events counts as one scenario.')
export type ScenarioEvent = ObjectOf<typeof scenarioEvent>

export const verdictEvent = z
  .strictObject({
    t,
    type: z.literal('verdict'),
    messages,
    check: z.string(),
    verdict: outcome,
    why: z.string(),
    short: z.string().optional().describe('A one-line version of why, if that is long.'),
    details: z.array(z.string()).optional().describe('Of a failure: the lines that the console shows below short.'),
    undecided: z
      .enum(['ended early', 'late host'])
      .optional()
      .describe("Why the verdict is unknown, regardless of the check's own result."),
    told: z.string().optional().describe("With undecided: the check's own reason."),
    tolerances: z.array(z.string()).optional().describe('The names of the tolerances that the check applied.'),
    at: z.array(z.number()),
    scenario: z.string().optional(),
  })
  .describe('The verdict of one check.')
export type VerdictEvent = ObjectOf<typeof verdictEvent>
