// The schema of a source: a command, a console dialogue, a URL or a page, by which Haywire asks or acts.
import { z } from 'zod'
import { longestMs } from '../../time/duration.ts'
import { parseAmount } from '../../units.ts'
import { command, maybeSecret, mistakeIf, oneOrMore, pattern, type Mistake, type ValuesOf } from './fields.ts'
import { headerMistakes, httpFields } from './http.ts'
import { needsSecretReference } from '../../text/secret-labels.ts'
import { exactKeys } from '../../values/exact-read.ts'
import { comparisonFields, exactMistakes, selectorFields } from './exact-read.ts'

export const placeholderNames = ['HAYWIRE_NODE', 'HAYWIRE_ADDRESS', 'HAYWIRE_PRIMARY', 'HAYWIRE_PRIMARY_ADDRESS']

/** Not `regex`: text with a pattern is read as a name, whose typographic characters are replaced. */
const text = z.string({ error: 'must be text' }).refine(written => written.trim() !== '', 'must not be empty')

const url = z
  .string()
  .regex(/^(?:https?:\/\/[^\s/@]+(?:[/?#]\S*)?|\/\S*)$/, 'must be an http or https URL without a login, or a path')

const isSecret = 'is a secret: refer to it as env:NAME or file:/path'
const rowOfBox = text.optional().describe('The name of its row, if the step names the box by its column or label.')

export const answers = z
  .record(text, maybeSecret)
  .superRefine((all, context) => {
    for (const [question, answer] of Object.entries(all))
      if (typeof answer === 'string' && needsSecretReference(question) && !/^(?:y|yes|no?|)$/i.test(answer))
        context.addIssue({ code: 'custom', path: [question], message: isSecret })
  })
  .meta({ textKind: 'pattern' })

const timeout = z
  .string()
  .refine(written => {
    const ms = parseAmount(written, 'ms') ?? 0
    return ms >= 1000 && ms <= longestMs
  }, 'must be a time with its unit, from 1s to 24d: 5min')
  .meta({ textKind: 'name' })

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
          click: text.describe('The whole text of the button, link, tab or menu entry to click.'),
          beside: text
            .optional()
            .describe('The whole name of its row, or a column and its value, as in `Owner: demo`.'),
          confirm: text.optional().describe("A text of the browser's confirmation dialog, which is accepted once."),
        }),
        z.strictObject({
          tick: text.describe('The text beside the checkbox or radio button to check.'),
          beside: rowOfBox,
        }),
        z.strictObject({ untick: text.describe('The text beside the checkbox to clear.'), beside: rowOfBox }),
        z.strictObject({ waitFor: text.describe('A text to wait for.') }),
      ],
      {
        error:
          'must be { fill: LABEL, with: TEXT }, { click: TEXT }, { tick: TEXT }, { untick: TEXT } or { waitFor: TEXT }',
      },
    ),
  )
  .min(1, 'needs at least one step')

/** The keys that say how a text is read. */
export const readingFields = {
  command: command.optional().describe('A command for the node: for its shell, as root if possible, or its console.'),
  in: z
    .enum(['console', 'shell'])
    .optional()
    .describe('Where `command` goes if the node has both. Default: the shell on a generic cluster, else the console.'),
  answers: answers.optional().describe('What to type when `command` asks, by a text of the question.'),
  clientCommand: command
    .optional()
    .describe(
      "Reads a command's output on the test host; for each node if it uses `$HAYWIRE_NODE` or `$HAYWIRE_ADDRESS`.",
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
  logoutSteps: steps.optional().describe("Steps that end the session. Default: the page's only logout button or link."),
  steps: steps.optional().describe('Steps that run each time the page is read.'),
  module: text
    .optional()
    .describe('A file whose default export gets the Playwright page after the steps, and may return the text.'),
  expect: oneOrMore(text).optional().describe('One or more texts that the output must contain.'),
  timeout: timeout.optional().describe('How long it may take, such as `5min`. On a page, each step has this long.'),
}

export const sourceFields = {
  ...readingFields,
  ...selectorFields,
  ...comparisonFields,
  absent: oneOrMore(text).optional().describe('One or more texts that the output must not contain.'),
  only: pattern.optional().describe('A regular expression for the lines to judge, of which there must be one.'),
  ignore: oneOrMore(pattern).optional().describe('One or more regular expressions for lines that are not judged.'),
}

/** The keys that say what the answer must be, and by when. Sources that differ only in these send the same. */
export const conditionKeys = ['expect', 'absent', 'extract', 'only', 'ignore', 'number', 'timeout', ...exactKeys]

/** It has exactly one of `command`, `clientCommand`, `url` and `page`. */
export type Source = ValuesOf<typeof sourceFields>
/** A string is short for `{ command }`. */
export type SourceLike = string | Source
/** A source as a scenario writes it, in which one text may stand for a list. */
export type WrittenSource =
  | string
  | (Omit<Source, Listed | Exact> & { [Key in Listed]?: string | string[] } & WrittenValues)
type Listed = 'expect' | 'absent' | 'ignore' | 'number' | 'field'
type Exact = keyof WrittenValues
type Plain = string | number | boolean
interface WrittenValues {
  cell?: { table?: string; row?: string | Record<string, Plain | Plain[]>; column?: string | number } | undefined
  equals?: Plain | undefined
  oneOf?: Plain | Plain[] | undefined
  noneOf?: Plain | Plain[] | undefined
  count?: string | number | undefined
}
export type PageStep = z.output<typeof steps>[number]
export type Answers = z.output<typeof answers>

const sourceKeys = z.strictObject(sourceFields).superRefine((written, context) => {
  for (const [path, message] of sourceMistakes(written)) context.addIssue({ code: 'custom', path, message })
})

export const source: z.ZodType<SourceLike> = z.union([command, sourceKeys], {
  error: ({ input }) =>
    Array.isArray(input) ? 'must be text' : 'must be a command, or have `command`, `clientCommand`, `url` or `page`',
})

const keysByKind = {
  command: ['exitCode', 'in', 'answers'],
  clientCommand: ['exitCode'],
  url: ['acceptStatus', ...Object.keys(httpFields)],
  page: ['acceptStatus', 'ca', 'serverName', 'login', 'loginSteps', 'logoutSteps', 'steps', 'module'],
}

export function sourceMistakes(source: Source, isVariable?: (name: string) => boolean): Mistake[] {
  const [given, ...more] = Object.entries(keysByKind).filter(([kind]) => kind in source)
  if (!given || more.length > 0) return [[[], 'needs exactly one of `command`, `clientCommand`, `url` and `page`']]
  const [kind, own] = given
  const foreign = new Set(Object.values(keysByKind).flatMap(keys => keys.filter(key => !own.includes(key))))
  const { headers, loginSteps } = source
  return [
    ...[...foreign].flatMap(key => mistakeIf(key in source, [key], `does not apply to a \`${kind}\``)),
    ...exactMistakes(source),
    ...headerMistakes(headers, isVariable),
    ...unknownPlaceholders(source, isVariable),
    ...typedPasswords(source),
    ...mistakeIf(
      loginSteps?.every(step => !('fill' in step)),
      ['loginSteps'],
      'needs a `fill` step',
    ),
  ]
}

/** A misspelt placeholder in `absent` would never match, and so always pass. */
function unknownPlaceholders(source: Source, isVariable?: (name: string) => boolean): Mistake[] {
  return (['url', 'page', 'expect', 'absent', 'number', ...exactKeys] as const).flatMap(key =>
    [...JSON.stringify(source[key] ?? '').matchAll(/\$\{?(HAYWIRE_\w*)/g)].flatMap(([, name = '']) =>
      mistakeIf(
        !placeholderNames.includes(name) && !isVariable?.(name),
        [key],
        `$${name} is not one of $${placeholderNames.join(', $')}`,
      ),
    ),
  )
}

function typedPasswords({ loginSteps, steps }: Source): Mistake[] {
  return Object.entries({ loginSteps, steps }).flatMap(([key, all = []]) =>
    all.flatMap((step, index) =>
      mistakeIf(
        'fill' in step && typeof step.with === 'string' && needsSecretReference(step.fill),
        [key, String(index), 'with'],
        isSecret,
      ),
    ),
  )
}
