// The schema of an exact read, which sources and endpoints share.
import { z } from 'zod'
import { isNumberRule, numberRules } from '../../text/number-rules.ts'
import { hasComparison, hasSelector, selectorKeys, type ExactRead } from '../../values/exact-read.ts'
import { jsonPathMistake } from '../../values/json.ts'
import { metricMistake } from '../../values/metrics.ts'
import { xpathMistake } from '../../values/xpath.ts'
import { mistakeIf, oneOrMore, pattern, type Mistake } from './fields.ts'

/** A file's `1.10` stays as it is typed. A scenario may write a number or a boolean. */
const value = z
  .union([z.string().meta({ textKind: 'pattern' }), z.number(), z.boolean()], {
    error: "must be one value; write 'null', '' or '[]' in quotes",
  })
  .transform(String)

const name = value.refine(written => written.trim() !== '', 'must not be empty')

function path(mistakeIn: (path: string) => string | undefined): z.ZodString {
  return z.string({ error: 'must be text; put it in single quotes' }).superRefine((written, context) => {
    const message = mistakeIn(written.replaceAll(/\$\{?HAYWIRE_\w+\}?/g, '1'))
    if (message !== undefined) context.addIssue({ code: 'custom', message })
  })
}

const cell = z.strictObject(
  {
    table: name.optional().describe('The caption of the table, or a heading above it. Default: each table that fits.'),
    row: z
      .union([name, z.record(z.string(), oneOrMore(value))], {
        error: 'must be the text of its first column, or columns with their texts: { Role: Replica }',
      })
      .optional()
      .describe('The text in the first column, or columns with their texts: `{ Role: Replica }`. Default: all rows.'),
    column: name.optional().describe('The heading of the column, or its number from 1. Default: the whole row.'),
  },
  { error: ({ code }) => (code === 'invalid_type' ? 'must be { row: NAME, column: HEADING }' : undefined) },
)

export const selectorFields = {
  json: path(jsonPathMistake).optional().describe('Selects values by a JSONPath (RFC 9535).'),
  xpath: path(xpathMistake).optional().describe('Selects values of XML or HTML by an XPath.'),
  metric: path(metricMistake).optional().describe('Selects the samples of a Prometheus metric: `up{job="db"}`.'),
  cell: cell.optional().describe('Selects cells of a table, by their row and column.'),
  field: oneOrMore(name).optional().describe('Selects the fields with this label. A list begins with their sections.'),
  attribute: z.enum(['title', 'class', 'colour']).optional().meta({
    description: 'What to read of a `cell` or `field` on a page, in place of its text.',
  }),
  extract: pattern
    .refine(hasGroup, 'needs a group: Version (\\S+)')
    .optional()
    .describe('A regular expression whose first group is the value.'),
}

export const comparisonFields = {
  equals: value.optional().describe('What each value must be.'),
  oneOf: oneOrMore(value).optional().describe('What each value may be.'),
  noneOf: oneOrMore(value).optional().describe('What no value may be.'),
  number: oneOrMore(z.string().refine(isNumberRule, `must be one of: ${numberRules}`))
    .optional()
    .describe('What each value must be: `at least 3`, `less than 5 s` or `within 10 % of 500`.'),
  count: value
    .refine(rule => isNumberRule(rule) && /\d$|HAYWIRE_/.test(rule), 'must be a number, or a rule such as at least 2')
    .optional()
    .describe('How many values there must be: `2` or `at least 2`.'),
}

export function hasGroup(expression: string): boolean {
  return /(?<!\\)\((?!\?[:=!]|\?<[=!])/.test(expression)
}

export function exactMistakes(read: ExactRead & { page?: string | undefined; url?: string | undefined }): Mistake[] {
  const { cell, field, attribute, equals, oneOf, noneOf, number, extract, page, url } = read
  const [first, second = ''] = selectorKeys.filter(key => read[key] !== undefined)
  const comparesText = (equals ?? oneOf ?? noneOf ?? number) !== undefined
  return [
    ...mistakeIf(second, [second], `cannot be combined with \`${first}\`: write two checks`),
    ...mistakeIf(equals !== undefined && oneOf, ['oneOf'], 'cannot be combined with `equals`'),
    ...mistakeIf(cell && !cell.column && !extract && comparesText, ['cell'], 'needs the `column` to compare'),
    ...mistakeIf(attribute && !(cell?.column ?? field), ['attribute'], 'needs a `field`, or a `cell` with a `column`'),
    ...mistakeIf(attribute === 'colour' && !page, ['attribute'], 'a colour needs a `page`, which a browser draws'),
    ...mistakeIf(attribute && !(page ?? url), ['attribute'], 'needs a `page`, or a `url` that gives HTML'),
  ]
}

/** For a source that must answer yes or no. */
export function uncompared(read: ExactRead): Mistake[] {
  return mistakeIf(
    hasSelector(read) && !hasComparison(read),
    [],
    'selects values, but any value would pass: add `equals`, `oneOf`, `noneOf`, `number` or `count`',
  )
}
