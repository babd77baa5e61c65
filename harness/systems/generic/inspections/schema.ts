// The schemas of `inSync` and `checks`, and the mistakes that show only in the whole target file.
import { z } from 'zod'
import { httpFields, httpMistakes, maybeSecret, type Mistake } from '../endpoint-schema.ts'
import { command, pattern } from '../../../target/schema/fields.ts'
import type { DescribedTarget } from '../target.ts'
import { moments, type NamedCheck, type Source, type SyncedItem } from './keys.ts'
import { isOnEachNode, placeholderNames, refersToPrimary, usesPrimary } from './placeholders.ts'

/** All entries are read at the same time, on every node. */
const mostEntries = 20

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

export const inSyncSchema = byName<SyncedItem>(
  z.strictObject({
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
  }),
  itemMistakes,
)

export const checksSchema = byName<NamedCheck>(
  z.strictObject({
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
        description:
          'Where to check: `all` (the default, without witnesses), `primary`, `standbys`, or a list of nodes.',
      }),
  }),
  checkMistakes,
)

/** The mistakes that depend on other keys of the file. */
export function targetMistakes(target: DescribedTarget): Mistake[] {
  const { inSync = {}, checks = {}, nodes, onNodes, services, activeActive, promises } = target
  const entries = Object.entries({ inSync, checks }).flatMap(([key, all]) =>
    Object.entries<NamedCheck>(all).map(([name, entry]) => ({ path: [key, name], entry })),
  )
  return entries.flatMap(({ path, entry }): Mistake[] => [
    ...(Array.isArray(entry.on) ? entry.on : [])
      .filter(name => !nodes.some(node => node.name === name))
      .map((name): Mistake => [[...path, 'on'], `there is no node ${name}`]),
    ...mistakeIf(
      refersToPrimary(entry) && activeActive,
      path,
      'refers to the primary, but the cluster is active-active',
    ),
    ...mistakeIf(
      refersToPrimary(entry) && (onNodes.holds ?? services ?? activeActive) === undefined,
      path,
      'refers to the primary, so it needs `onNodes.isPrimary`',
    ),
    ...mistakeIf(
      entry.when?.includes('no-quorum') && !promises.includes('minority-holds-nothing'),
      [...path, 'when'],
      '`no-quorum` needs `minority-holds-nothing` in `guarantees`',
    ),
  ])
}

function oneOrMore<T>(item: z.ZodType<T>): z.ZodType<T[]> {
  return z
    .preprocess(written => (Array.isArray(written) ? written : [written]), z.array(item).min(1, 'is empty'))
    .meta({ shortForm: 'item' })
}

function byName<T extends NamedCheck>(entry: z.ZodType, mistakesIn: (entry: T) => Mistake[]): z.ZodType {
  return z
    .record(
      z.string().regex(/^[a-z][a-z0-9-]*$/, 'a name may have only lowercase letters, digits and dashes'),
      entry.superRefine((read, context) => {
        const general = sourceMistakes(read as T)
        for (const [path, message] of general.length > 0 ? general : mistakesIn(read as T))
          context.addIssue({ code: 'custom', path, message })
      }),
    )
    .refine(entries => Object.keys(entries).length <= mostEntries, `may have at most ${mostEntries} entries`)
}

const keysByKind = {
  command: ['exitCode'],
  clientCommand: ['exitCode'],
  url: ['acceptStatus', ...Object.keys(httpFields)],
  page: ['acceptStatus', 'login', 'loginSteps', 'steps', 'module'],
}

function sourceMistakes(source: NamedCheck): Mistake[] {
  const [given, ...more] = Object.entries(keysByKind).filter(([kind]) => kind in source)
  if (!given || more.length > 0) return [[[], 'needs exactly one of `command`, `clientCommand`, `url` and `page`']]
  const [kind, own] = given
  const foreign = new Set(Object.values(keysByKind).flatMap(keys => keys.filter(key => !own.includes(key))))
  const { method, headers, loginSteps } = source
  return [
    ...[...foreign].flatMap(key => mistakeIf(key in source, [key], `does not apply to a \`${kind}\``)),
    ...httpMistakes({ method, headers }),
    ...unknownPlaceholders(source),
    ...typedPasswords(source),
    ...mistakeIf(
      loginSteps?.every(step => !('fill' in step)),
      ['loginSteps'],
      'needs a `fill` step',
    ),
    ...mistakeIf(
      source.on !== undefined && !isOnEachNode(source),
      ['on'],
      'does not apply, because this is read only once: use NODE as the host, or $HAYWIRE_ADDRESS',
    ),
  ]
}

/** A misspelt placeholder in `absent` would never match, and so always pass. */
function unknownPlaceholders({ url, page, expect, absent }: NamedCheck): Mistake[] {
  return Object.entries({ url, page, expect, absent }).flatMap(([key, texts = []]) =>
    [...String(texts).matchAll(/\$\{?(HAYWIRE_\w*)/g)].flatMap(([, name = '']) =>
      mistakeIf(!placeholderNames.includes(name), [key], `$${name} is not one of $${placeholderNames.join(', $')}`),
    ),
  )
}

function typedPasswords({ loginSteps, steps }: Source): Mistake[] {
  return Object.entries({ loginSteps, steps }).flatMap(([key, all = []]) =>
    all.flatMap((step, index) =>
      mistakeIf(
        'fill' in step && typeof step.with === 'string' && /pass ?(?:word|phrase|code)|secret|token/i.test(step.fill),
        [key, String(index), 'with'],
        'is a secret: refer to it as env:NAME or file:/path',
      ),
    ),
  )
}

function itemMistakes(item: SyncedItem): Mistake[] {
  return [
    ...mistakeIf(usesPrimary(item), [], 'cannot refer to the primary, because it must be the same after a failover'),
    ...mistakeIf(
      item.change && (!isOnEachNode(item) || item.on?.length === 1),
      ['change'],
      'needs an item that is read on at least two nodes: use NODE as the host, or $HAYWIRE_ADDRESS',
    ),
    ...mistakeIf(item.exitCode === 'any', ['exitCode'], 'cannot be `any`: equal errors would count as in sync'),
    ...mistakeIf(
      item.page && !(item.expect ?? item.only),
      [],
      'needs `expect` or `only`: otherwise equal error pages would count as in sync',
    ),
  ]
}

function checkMistakes(check: NamedCheck): Mistake[] {
  const { page, module, exitCode, expect, primary, when } = check
  const provesNothing = (page !== undefined && module === undefined) || exitCode === 'any'
  return [
    ...mistakeIf(provesNothing && !(expect ?? primary), [], 'needs `expect` or `primary`, or an error would pass'),
    ...mistakeIf(
      primary && !/(?<!\\)\((?!\?[:=!]|\?<[=!])/.test(primary),
      ['primary'],
      'needs a group: Leader: (\\S+)',
    ),
    ...mistakeIf(
      when?.includes('no-quorum') && refersToPrimary(check),
      ['when'],
      'without quorum there is no primary to refer to: move `no-quorum` to a check of its own',
    ),
  ]
}

function mistakeIf(isWrong: unknown, path: string[], message: string): Mistake[] {
  return isWrong ? [[path, message]] : []
}
