// The schema of a plan file. `npm run schemas` writes harness/test-plan.schema.json from it.
import { z } from 'zod'
import { faultsSchema } from '../../../harness/systems/generic/operations/schema.ts'
import { schemas } from '../../../harness/systems/shared/source-steps/step-source.ts'
import { command, oneOrMore } from '../../../harness/target/keys/fields.ts'
import { sourceMistakes, type Source } from '../../../harness/target/keys/source.ts'
import { limitKeys } from '../../../harness/target/limit-names.ts'
import { longestMs, tooLong, type Duration } from '../../../harness/time/duration.ts'
import { readAmount } from '../../input/amounts.ts'
import { roles } from './nodes.ts'

export const mostCases = 500
const mostSteps = 200

/** Each action of a step, with the keys that it takes besides `title` and `expected`. */
export const keysByAction = {
  fault: ['on', 'as', 'with', 'for', 'service', 'selfHealing'],
  heal: [],
  wait: ['on', 'as'],
  do: ['on', 'as', 'undo', 'prove', 'within'],
  check: ['on', 'as', 'within', 'since', 'for'],
  remember: ['from', 'on', 'as', 'within'],
  compare: ['from', 'on', 'as', 'within', 'since', 'changed'],
  manual: [],
  task: [],
} satisfies Partial<Record<keyof Step, (keyof Step)[]>>

const text = z.string().trim().min(1, 'must not be empty')
const prose = text.meta({ textKind: 'prose' })
const words = oneOrMore(text).meta({ textKind: 'name', shortForm: 'item' })
const word = text.meta({ textKind: 'name' })
const ownName = z.string().regex(/^[a-zA-Z][\w-]*$/, 'must be a name of letters, digits and dashes')
const duration = timeOr()
const sinceForms = 'must be `fault`, `heal` or `step`; a name may follow, as in `since: heal old`'

const limits = z.strictObject(
  Object.fromEntries(
    Object.entries(limitKeys).map(([id, facts]) => [
      id,
      z
        .number()
        .max(longestMs, tooLong)
        .optional()
        .meta({ ...facts }),
    ]),
  ),
) as z.ZodType<Record<string, number>>

const besideAction = textOr(
  schemas.run.extend({ on: word.optional().describe('`primary`, or one machine. Default: where `do` ran.') }),
)

const step = z
  .strictObject({
    title: prose.describe('What reports call the step.'),
    expected: prose.describe('The expected result in your words, for the reports.'),
    fault: word.describe('Injects this fault: a built-in one, or one of `faults` in the plan or the target.'),
    heal: words.describe('Heals a fault, given by its `as`, its node or its name. `all` heals every fault.'),
    wait: timeOr('served', 'healthy').describe('Waits for a time, or until the cluster is `served` or `healthy`.'),
    do: textOr(schemas.run).describe('Runs a command, sends a request or acts on a page, once.'),
    undo: besideAction.describe('Reverses `do` when the case ends, however it ends. Needs `prove`.'),
    prove: besideAction.describe('Shows the change: it says no before `do`, yes after it, and no again after `undo`.'),
    check: textOr(schemas.check).describe(
      "Checks a command, URL or page, or one of the target's `checks` by its name.",
    ),
    remember: ownName.describe('Reads a value `from` a source, and keeps it under this name.'),
    compare: ownName.describe('Reads this remembered value again, and expects it to be the same.'),
    manual: prose.describe('A statement that a person confirms.'),
    task: prose.describe('Something that a person does.'),
    on: words.describe(
      `One or more nodes, devices, sites, names from \`as\`, or roles: ${roles.join(', ')}. ` +
        'With `services`, also `primary of NAME`, `standby of NAME` and `standbys of NAME`.',
    ),
    as: ownName.describe('Names the nodes of `on` for later steps.'),
    with: z.record(z.string(), oneOrMore(text)).describe("The fault's parameters."),
    for: duration.describe('How long the check must hold, or how long the fault lasts before it is healed.'),
    within: duration.describe(
      'How long the step may wait for the expected result. Default: it must hold at once, and `prove` within 30 s.',
    ),
    since: z
      .string({ error: sinceForms })
      .refine(typed => /^(?:step|(?:fault|heal)(?:\s+\S.*)?)$/i.test(typed), sinceForms)
      .meta({ textKind: 'name' })
      .describe(
        'From when `within` counts: `fault NAME`, `heal NAME`, or `step`. Without a name, the latest. Required after a fault or heal.',
      ),
    service: z
      .enum(['moves', 'stays', 'recovers', 'may-stop'])
      .describe('What the service must do during the fault. The default depends on the fault and on the role.'),
    selfHealing: z.boolean().describe('`true` if the cluster must become healthy again without a heal.'),
    from: textOr(schemas.read).describe('The command, URL or page that shows the value.'),
    changed: z.boolean().describe('`true` if the value must differ from the remembered one.'),
  })
  .partial()

const testCase = z.strictObject({
  id: prose
    .max(60, 'may have at most 60 characters')
    .refine(id => !/\p{Cc}/u.test(id), 'must be one line of text')
    .meta({ textKind: 'prose', description: 'Your id of the case. It stays as typed.' }),
  title: prose.optional().describe('What the case shows. Default: the title of its `scenario`.'),
  preconditions: prose
    .optional()
    .describe('What must hold before the first step. In a case with manual steps, a person confirms it.'),
  expected: prose.optional().describe('The expected result in your words, for the reports.'),
  covers: words.optional().describe('The ids of the requirements that it proves.'),
  limits: limits.optional().describe('Limits for this case, which replace those of the plan and the target.'),
  needs: words.optional().describe('What the target must offer besides what the steps need. Otherwise it is not run.'),
  continues: z.boolean().optional().describe('`true` to keep the faults, names and values of the previous case.'),
  byHand: z
    .boolean()
    .optional()
    .describe('`true` if a person may disturb the cluster. No standard check applies, and the case has no `fault`.'),
  steps: z
    .array(step)
    .min(1, 'needs at least one step')
    .max(mostSteps, `may have at most ${mostSteps} steps`)
    .optional()
    .describe('What to do, in order.'),
  scenario: word.optional().describe("Instead of steps: a scenario's id, or its file relative to the plan."),
  notApplicable: prose.optional().describe('Why the case does not apply. It is listed, but never run.'),
})

export const testPlanSchema = z.strictObject({
  plan: prose.describe('The title of the plan.'),
  requirements: z.record(z.string(), prose).optional().describe('The text of each requirement, by its id.'),
  limits: limits.optional().describe('Limits for all cases, which replace those of the target.'),
  faults: faultsSchema.optional().describe('Your own faults, written as in a target file.'),
  cases: z
    .array(testCase)
    .min(1, 'needs at least one case')
    .max(mostCases, `may have at most ${mostCases} cases`)
    .describe('The test cases, in the order in which they run.'),
})

export type TestPlan = z.output<typeof testPlanSchema>
export type Case = z.output<typeof testCase>
export type Step = z.output<typeof step>

/** The sources that a step has written out with their keys. */
export function sourcesOf(step: Step): { key: string; source: Source }[] {
  return (['check', 'do', 'undo', 'prove', 'from'] as const).flatMap(key => {
    const source = step[key]
    return typeof source === 'object' ? { key, source } : []
  })
}

function timeOr<const Word extends string = never>(...keywords: Word[]): z.ZodType<Duration | Word> {
  const others = keywords.map(keyword => `, or ${keyword}`).join('')
  const checked = text.toLowerCase().superRefine((typed, context) => {
    if (keywords.includes(typed as Word)) return
    const read = readAmount(typed, 'ms')
    if ('mistake' in read) context.addIssue({ code: 'custom', message: read.mistake + others })
    else if (read.amount > longestMs) context.addIssue({ code: 'custom', message: tooLong })
  })
  return checked.meta({ textKind: 'name' }) as z.ZodType as z.ZodType<Duration | Word>
}

function textOr(source: z.ZodType<Source>): z.ZodType<string | Source> {
  const keys = source.superRefine((written, context) => {
    // Placeholders depend on earlier steps, so the dry run checks them.
    for (const [path, message] of sourceMistakes(written, () => true))
      context.addIssue({ code: 'custom', path, message })
  })
  return z.union([command, keys], { error: 'must be a text, or have `command`, `clientCommand`, `url` or `page`' })
}
