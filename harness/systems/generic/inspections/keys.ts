// The keys of a target file that read the product through its GUI and CLI: `inSync` and `checks`.
import { z } from 'zod'
import { command, pattern, type ValuesOf } from '../../../target/keys/fields.ts'
import { httpFields, maybeSecret } from '../endpoint-schema.ts'

export interface InspectionKeys {
  /** things that must be equal on all nodes, and equal before and after the faults */
  inSync?: Record<string, SyncedItem>
  /** the user's GUI and CLI checks, by name */
  checks?: Record<string, NamedCheck>
}

export const moments = ['before', 'during', 'after', 'no-quorum'] as const

export type Moment = (typeof moments)[number]

/** Not `regex`: text with a pattern is read as a name, whose typographic characters are replaced. */
const text = z.string({ error: 'must be text' }).refine(written => written.trim() !== '', 'must not be empty')

const url = z.string().regex(/^https?:\/\/[^\s/@]+(?:[/?#]\S*)?$/, 'must be an http or https URL without a login')

const nodeNames = z.array(z.string()).min(1, 'needs at least one node')

/** A value that may be a word is read as text. */
const exitCode = z.preprocess(
  written => (typeof written === 'string' && /^\d+$/.test(written) ? Number(written) : written),
  z.union([z.int().min(0).max(123), z.literal('any')], { error: 'must be 0 to 123, or `any`' }),
)

const steps = z
  .array(
    z.union(
      [
        z.strictObject({
          fill: text.describe('The label of the field to type into, or of the list to select from.'),
          with: maybeSecret.describe('What to type or select: a text, or a reference to a secret.'),
          enter: z.boolean().optional().describe('`true` to press Enter afterwards.'),
        }),
        z.strictObject({
          click: text.describe('The text of the button, link, tab or menu entry to click.'),
          beside: text.optional().describe('A text next to it, which selects one of several.'),
        }),
        z.strictObject({ tick: text.describe('The text beside the checkbox or radio button to check.') }),
        z.strictObject({ waitFor: text.describe('A text to wait for.') }),
      ],
      { error: 'must be { fill: LABEL, with: TEXT }, { click: TEXT }, { tick: TEXT } or { waitFor: TEXT }' },
    ),
  )
  .min(1, 'needs at least one step')

const sourceFields = {
  command: command.optional().describe('Reads the output of this command on each node, as root if possible.'),
  clientCommand: command
    .optional()
    .describe(
      "Reads a command's output on the Haywire host; for each node if it uses `$HAYWIRE_NODE` or `$HAYWIRE_ADDRESS`.",
    ),
  exitCode: exitCode.optional().describe('The exit code that counts as success, or `any`. Default: 0.'),
  url: url.optional().describe('Reads the answer from this URL. With `NODE` as the host, it is read on each node.'),
  acceptStatus: z
    .array(z.int().min(100).max(599))
    .optional()
    .describe('HTTP statuses that count as success besides 2xx.'),
  ...httpFields,
  page: url.optional().describe('Reads the text of the page at this URL in a browser.'),
  loginSteps: steps.optional().describe('Steps that run only if the page asks for a login.'),
  steps: steps.optional().describe('Steps that run each time the page is read.'),
  module: text
    .optional()
    .describe('A file whose default export gets the Playwright page after the steps, and may return the text.'),
  expect: oneOrMore(text).optional().describe('One or more texts that the output must contain.'),
}

export const syncedItem = z.strictObject({
  ...sourceFields,
  only: pattern.optional().describe('A regular expression for the lines to compare. Default: all.'),
  ignore: oneOrMore(pattern).optional().describe('One or more regular expressions for lines that may differ.'),
  confidential: z.boolean().optional().describe('`true` to show and keep only digests of the lines.'),
  on: nodeNames
    .optional()
    .meta({ textKind: 'name', description: 'The nodes to compare. Default: all except the witnesses.' }),
  change: z
    .strictObject({
      do: command.describe('Makes the change, on the primary.'),
      undo: command.describe('Reverts the change, on the primary.'),
    })
    .optional()
    .describe('A change that Haywire makes while a node is away, and that must reach every node.'),
})

export const namedCheck = z.strictObject({
  ...sourceFields,
  absent: oneOrMore(text).optional().describe('One or more texts that the output must not contain.'),
  primary: pattern.optional().describe('A regular expression whose first group names the primary.'),
  when: oneOrMore(z.enum(moments))
    .optional()
    .describe('When to check. Default: `[before, after]`, and also `during` if the check refers to the primary.'),
  on: z
    .union([z.enum(['all', 'primary', 'standbys']), nodeNames], {
      error: 'must be all, primary, standbys, or a list of nodes: [ node-1 ]',
    })
    .optional()
    .meta({
      textKind: 'name',
      description: 'Where to check: `all` (the default, without witnesses), `primary`, `standbys`, or a list of nodes.',
    }),
})

/** Where a text is read. It has exactly one of `command`, `clientCommand`, `url` and `page`. */
export type Source = ValuesOf<typeof sourceFields>
export type PageStep = z.output<typeof steps>[number]
export type SyncedItem = z.output<typeof syncedItem>
export type ItemChange = NonNullable<SyncedItem['change']>
export type NamedCheck = z.output<typeof namedCheck>

function oneOrMore<T>(item: z.ZodType<T>): z.ZodType<T[]> {
  return z
    .preprocess(written => (Array.isArray(written) ? written : [written]), z.array(item).min(1, 'is empty'))
    .meta({ shortForm: 'item' })
}
