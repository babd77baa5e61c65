// Finds out whether a text match may hold on the wrong value, and offers the exact read to write instead.
import { beforeLogMessage } from '../access/console/log-lines.ts'
import type { Output } from '../source-result.ts'
import { alternatives, hasWords, inOneLine, spacedPattern } from '../text/words.ts'
import { sayValues, type Comparing } from '../values/compare.ts'
import { isExact } from '../values/exact-read.ts'
import { offersIn, sayKeys, type Offer } from '../values/offers.ts'
import { secretsIn } from '../values/secrets.ts'
import type { Source } from './keys.ts'
import { filledIn, lineFilter, type Place } from './placeholders.ts'
import { unreadPictureIn } from './unread-pictures.ts'
import { quoted } from './text.ts'
import { isAboutValue } from './extracted-text.ts'

interface Doubt {
  said: string
  /** the values that the user may have had in mind */
  meant: Offer[]
  isEverywhere?: boolean
  /** it has a line of its own, and other lines lack it */
  isOneOfMany?: boolean
}

interface Search extends Comparing {
  words: string
  /** all values of the output, and those in the lines that `only` and `ignore` keep */
  all: Offer[]
  judged: Offer[]
  has(offer: Offer): boolean
  isKept(text: string): boolean
  isRole: boolean | undefined
}

/** For a source whose conditions hold. It completes the sentence `node-1 …`, and may have secrets. */
export function ambiguityIn(
  source: Source,
  output: Output,
  { place, isRole }: { place: Place; isRole?: boolean | undefined },
): string | undefined {
  const isKept = lineFilter(source, place)
  const unread = source.absent && !isExact(source) && unreadPictureIn(output, isKept)
  if (unread) return unread
  const { expect = [], extract } = source
  const isPlaced = (words: string): boolean => extract !== undefined && !isExact(source) && isAboutValue(words, extract)
  // Only Haywire's own action can have put a unique name there.
  const searched = expect.filter(one => !isPlaced(filledIn(one, place)) && !one.includes('HAYWIRE_UNIQUE'))
  if (searched.length === 0) return undefined
  const isSecret = secretsIn(output)
  const all = offersIn(output).filter(offer => !isLogMessage(offer))
  const judged = all.filter(({ value }) => value.lines?.some(isKept) ?? true)
  const text = output.text.split('\n').filter(isKept).join('\n')
  for (const written of searched) {
    const words = inOneLine(filledIn(written, place))
    const wanted = unquoted(words)
    const has = (offer: Offer): boolean => spellingsOf(offer).some(one => one.includes(wanted) && hasWords(one, wanted))
    const search = { words: wanted, all, judged, has, isKept, isSecret, isRole }
    const why = whyAmbiguous(search) ?? whyOnlyLabel(text, search)
    if (!why) continue
    const checks = why.meant.flatMap(offer => {
      const selector = offer.selector({ having: source.only, all: why.isEverywhere && source.only === undefined })
      const comparison = has(offer) ? comparisonFor(offer.value.text, words, written) : { equals: written }
      return selector && !isSecret(offer.value) ? `\`${sayKeys({ ...selector, ...comparison })}\`` : []
    })
    const said = `showed ${quoted(words)}, but ${why.said}`
    if (checks.length > 0) return `${said}. Replace \`expect\` with ${checks.join(' or ')}`
    return why.isOneOfMany && source.only === undefined
      ? `${said}. If one such line is enough, add \`${sayKeys({ only: written.includes('$') ? written : alternatives([written]) })}\``
      : `${said}. Replace \`expect\` with one of the exact reads that \`haywire try\` lists`
  }
  return undefined
}

/** A log message is prose, although its time stamp looks like a label. */
function isLogMessage({ value: { label, lines = [] } }: Offer): boolean {
  return lines.some(line => line.startsWith(label) && beforeLogMessage(line) === '')
}

/** The rest of a value may change by itself if it has a number, as `active since 12:00` does. */
function comparisonFor(value: string, words: string, written: string): { extract?: string; equals: string } {
  const part = `(${words.replaceAll(/\S+/g, String.raw`\S+`)})`
  const extract = value.startsWith(`${words} `) ? `^${part}` : value.endsWith(` ${words}`) ? `${part}$` : undefined
  return extract && /\d/.test(value.replace(words, ''))
    ? { extract, equals: written }
    : { equals: value.replace(words, () => written) }
}

/** `"state":"up"` and `state=up` are `state: up`. */
function unquoted(text: string): string {
  return inOneLine(text.replaceAll('"', '').replaceAll(/ ?[:=：] ?/g, ': '))
}

function spellingsOf({ value: { label, text } }: Offer): string[] {
  return [text, `${label}: ${text}`].map(unquoted)
}

function isInLabel({ value }: Offer, words: string): boolean {
  return hasWords(unquoted(`${value.label}:`), words) && !hasWords(unquoted(value.text), words)
}

function say(offers: Offer[], { isSecret }: Comparing): string {
  return sayValues(
    offers.map(({ value }) => value),
    { isSecret },
  )
}

function whyAmbiguous(search: Search): Doubt | undefined {
  const { words, all, judged, has, isKept, isRole } = search
  const hits = judged.filter(one => has(one) && !isInLabel(one, words))
  const [hit, second] = hits
  if (!hit) return undefined
  const { label, lines, text } = hit.value
  const lacking = judged.filter(
    one => !has(one) && one.table === hit.table && one.value.label === label && one.attribute === hit.attribute,
  )
  if (second) {
    const meant = second.value.label === label ? [hit] : [hit, second]
    const isEverywhere = meant.length === 1 && lacking.length === 0
    return { said: `in more than one value (${say(hits, search)})`, meant, isEverywhere }
  }
  const elsewhere = hit.table && all.find(one => one.table === hit.table && one.value.label !== label && has(one))
  const beside = judged.find(({ value }) => value.lines === lines && value.label === elsewhere?.value.label)
  if (beside) return { said: `in two columns, and the row has ${say([hit, beside], search)}`, meant: [beside, hit] }
  if (lacking.length > 0) {
    // In JSON on one line, `only` keeps every item.
    const named = isKept(hit.value.place) ? undefined : lacking.find(({ value }) => isKept(value.place))
    const said = `only in ${say([hit], search)}, and not in ${say(lacking, search)}`
    return { said, meant: [named ?? hit], isOneOfMany: lines !== undefined }
  }
  // `Active (degraded)` is still a primary.
  const wholes = spellingsOf(hit).map(one => (isRole ? [one, one.replace(/ ?\([^()]*\)$/, '')] : one))
  // A line may have further pairs in what was taken for a value, as `INFO {"id":1,"up":true}` does.
  const isPair =
    words.includes(': ') &&
    unquoted(text)
      .split(/ ?[,;{}] ?/)
      .includes(words)
  const isWhole = wholes.flat().includes(words) || isPair || text.includes('\n') || label === ''
  return isWhole ? undefined : { said: `only as a part of ${say([hit], search)}`, meant: [hit] }
}

/** `healthy` is also in `healthy: 0`. If the text appears more often than such labels, it is not only a label. */
function whyOnlyLabel(text: string, search: Search): Doubt | undefined {
  const { words, judged, has } = search
  // In two columns of labels and values, the first row looks like headings.
  const labelled = judged.filter(one => has(one) && isInLabel(one, words) && one.table?.columns.length !== 2)
  const [first] = labelled
  const labels = new Set(labelled.map(one => (one.table ? one.table.columns : one.value.lines) ?? one)).size
  const appearances = unquoted(text).match(new RegExp(`(?<!\\w)${spacedPattern(words)}(?!\\w)`, 'gu')) ?? []
  if (!first || appearances.length > labels) return undefined
  return { said: `only as the label of ${say(labelled, search)}`, meant: [first], isEverywhere: labelled.length > 1 }
}
