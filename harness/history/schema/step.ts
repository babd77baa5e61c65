// The events of a scenario's steps and assertions.
import { z } from 'zod'
import { messages, outcome, t, type ObjectOf } from './fields.ts'

const stage: z.ZodType<string> = z.enum(['steady', 'fault', 'observe', 'heal', 'settle', 'judge'])

const evidence = z.strictObject({
  title: z.string(),
  path: z.string().describe("Relative to the run's folder."),
  contentType: z.string(),
  judgedLines: z.array(z.number()).optional().describe('The lines of this text that decided, counted from 1.'),
  isJudgedWhole: z.literal(true).optional().describe('All of this text decided.'),
  crops: z
    .array(z.strictObject({ x: z.number(), y: z.number(), width: z.number(), height: z.number() }))
    .optional()
    .describe('The parts of this screenshot that reports show, in pixels.'),
  judgedRows: z
    .array(z.array(z.string()))
    .optional()
    .describe('The cells of the first table rows in this screenshot that decided.'),
})
export type Evidence = ObjectOf<typeof evidence>

const attestation = z.strictObject({
  by: z.string().describe('The name that the person gave.'),
  note: z.string().optional(),
  via: z.enum(['terminal', 'board']).describe('Where they answered: on the console or on the dashboard.'),
})
/** Who answered a question, where, and with which note. */
export type Attestation = ObjectOf<typeof attestation>

export const stepEvent = z
  .strictObject({
    t,
    type: z.literal('step'),
    messages,
    step: z.string(),
    phase: z.enum(['begin', 'end']),
    title: z.string(),
    stage: stage.optional(),
    planStep: z
      .strictObject({ case: z.string(), number: z.number() })
      .optional()
      .describe('The numbered step of a test case. Everything between its begin and its end belongs to it.'),
    check: z.string().optional().describe('The check that this assertion counts toward.'),
    rows: z.array(z.string()).optional().describe('The ids of the requirements that it proves.'),
    expected: z.string().optional(),
    observed: z.string().optional(),
    outcome: outcome.optional(),
    within: z.string().optional().describe('The time within which the condition had to become true.'),
    for: z.string().optional().describe('The time for which it had to stay true.'),
    timing: z
      .strictObject({
        limitMs: z.number(),
        since: z.enum(['fault', 'heal']),
        step: z.string().describe('The number of the step with that action, and its case if that is another.'),
        heldAfterMs: z.number().optional().describe('From this time on, every reading was as expected.'),
        unmetAfterMs: z.number().optional().describe('The last wrong reading began at this time.'),
      })
      .optional()
      .describe('A time limit that counts from a fault or a heal, and the times that were measured from it.'),
    change: z
      .strictObject({
        what: z.string(),
        node: z.string().optional(),
        byPerson: z.literal(true).optional(),
        lease: z.string().optional().describe('Its id in the journal, if it has an undo.'),
        undo: z.string().optional(),
        proof: z.string().optional().describe('What shows the change.'),
        untouched: z.literal(true).optional().describe('The step was refused before it had changed anything.'),
        uncertain: z
          .literal(true)
          .optional()
          .describe('The step may not have made it, so the undo runs only if a proof later says otherwise.'),
        withheld: z
          .literal(true)
          .optional()
          .describe(
            'Only in earlier releases: the step passed, but the words of its answer kept its undo from running.',
          ),
      })
      .optional()
      .describe("What the scenario's own command or task changes."),
    repair: z.literal(true).optional().describe('It tells of services that a boot has lost, after the verdict.'),
    undoes: z.string().optional().describe('The lease of the change that was undone.'),
    notNeeded: z.literal(true).optional().describe('With `undoes`: the proof said no, so the undo did not run.'),
    unseen: z.boolean().optional().describe('The last poll got no usable answer.'),
    unclear: z
      .literal(true)
      .optional()
      .describe('With the outcome unknown: the last poll got a complete answer that was neither right nor wrong.'),
    productError: z
      .boolean()
      .optional()
      .describe('With the outcome unknown: whether the product answered with an error. Old histories do not say.'),
    action: z
      .object({ name: z.string(), on: z.string() })
      .optional()
      .describe("What the step does to the cluster: start-vm, on a VM's uuid."),
    changed: z
      .array(
        z.strictObject({
          reading: z.string(),
          node: z.string().optional(),
          fact: z.string(),
          from: z.string(),
          to: z.string(),
        }),
      )
      .optional()
      .describe("The facts that a scenario's command has changed on purpose, on one node or on all."),
    caveat: z.string().optional().describe('Only in earlier releases: why this pass proves less than it seems to.'),
    isCaveat: z.boolean().optional().describe('The title says what a pass does not show.'),
    repeated: z.literal(true).optional().describe('Only in earlier releases: this watch was shortened.'),
    seenLast: z.string().optional().describe('The last observation of a wait that timed out.'),
    unwatched: z
      .string()
      .optional()
      .describe('Why the step was not checked: a reading that it needs failed even on the healthy cluster.'),
    notApplicable: z.literal(true).optional().describe('No target could have the step checked in this scenario.'),
    attested: attestation.optional().describe('A person gave this result; Haywire did not measure it.'),
    evidence: z.array(evidence).optional(),
  })
  .describe('The beginning or end of a step or an assertion.')
export type StepEvent = ObjectOf<typeof stepEvent>
