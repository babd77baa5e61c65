// Parses the `closed` field of an open issue. A wrong guess could accept a cluster, so unclear text is refused.
import { z } from 'zod'

const negative = anyOf(
  'no|n|not|false|open|opened|reopened|still|pending|none|never|tbd|todo|n/?a|waiting|planned|due|expected',
  'will|to be|in progress|nein|nicht|noch|offen|non|pas|ouverte?|apert[oa]',
)
const filler = anyOf('yet|closed|fixed|done|encore|ancora')
const positive = anyOf(
  'yes|y|true|ok|closed|done|fixed|mended|solved|resolved|repaired|replaced|corrected|verified|seen',
  'ja|erledigt|behoben|oui|clos|close|levée|sì|si|chius[oa]|risolt[oa]',
)

/** These leave doubt wherever they stand, even after a date or a ticket number. */
const unfinished = anyOf(
  'still open|reopened|pending|tbd|todo|in progress|(?:planned|scheduled) for|will be',
  '(?:not|not yet|to be) (?:closed|fixed|done|solved|resolved)',
)

const saysOpen = new RegExp(`^(?:${negative}|${filler}|否|没有|[未待](?:关闭|解决|定)?|\\P{L})*$`, 'iu')
const mayBeOpen = new RegExp(`^[^\\p{L}\\d]*(?:${negative}|[否未待没])|${unfinished}`, 'iu')
const saysClosed = new RegExp(`[1-9]|${positive}|[是已✓✔]`, 'iu')

/** The text if the issue is closed, and undefined if it is still open. */
export const closed = z.string().transform((text, context) => {
  if (saysClosed.test(text) && !mayBeOpen.test(text)) return text
  if (saysOpen.test(text) && !/[1-9]/.test(text)) return undefined
  context.addIssue({
    code: 'custom',
    message: 'does not say whether it is closed; start with the date of the fix, or write `no`',
  })
  return z.NEVER
})

/** A pattern for any of these whole words. */
function anyOf(...words: string[]): string {
  return String.raw`(?<![\p{L}\d])(?:${words.join('|')})(?![\p{L}\d])`
}
