// Notices that a text match may hold on the wrong value, and offers the exact check. It changes no answer.
import type { Output } from '../source-result.ts'
import { hasWords, inOneLine } from '../text/words.ts'
import { sayValues, type Comparing } from '../values/compare.ts'
import { isExact } from '../values/exact-read.ts'
import { offersIn, sayKeys, type Offer } from '../values/offers.ts'
import { secretsIn } from '../values/secrets.ts'
import type { Source } from './keys.ts'
import { filledIn, lineFilter, type Place } from './placeholders.ts'
import { unreadPictureIn } from './unread-pictures.ts'
import { quoted } from './text.ts'
import { withoutSecrets } from '../text/secrets-in-text.ts'

export function ambiguityIn(
  source: Source,
  output: Output,
  place: Place,
  redacted: (text: string) => string,
): string | undefined {
  if (source.extract !== undefined || isExact(source)) return undefined
  const isKept = lineFilter(source, place)
  const unread = source.absent && unreadPictureIn(output, isKept)
  if (unread) return withoutSecrets(redacted(unread))
  if (!source.expect) return undefined
  const isSecret = secretsIn(output)
  const all = offersIn(output)
  const judged = all.filter(({ value }) => value.lines?.some(isKept) ?? true)
  for (const written of source.expect) {
    const words = inOneLine(filledIn(written, place))
    const has = (offer: Offer): boolean =>
      spellingsOf(offer).some(text => text.includes(words) && hasWords(text, words))
    const hits = judged.filter(has)
    const why = hits.some(({ value }) => isSecret(value))
      ? undefined
      : whyAmbiguous(words, { hits, judged, all }, { has, isKept, isSecret })
    if (!why) continue
    const checks = why.meant.flatMap(offer => {
      const selector = offer.selector({ having: source.only, all: why.isEverywhere && source.only === undefined })
      const equals = has(offer) ? offer.value.text.replace(words, () => written) : written
      return selector ? `\`${sayKeys({ ...selector, equals })}\`` : []
    })
    const sayMeant = checks.length > 1 ? 'one of them' : 'that value'
    const offer =
      checks.length > 0 ? `To read ${sayMeant} exactly, write ${checks.join(' or ')}` : '`haywire try` lists its values'
    return withoutSecrets(redacted(`the text match ${quoted(words)} is ambiguous: ${why.said}. ${offer}`))
  }
  return undefined
}

function spellingsOf({ value: { label, text } }: Offer): string[] {
  return [text, `${label}: ${text}`].map(inOneLine)
}

/** `meant` are the values that the user may have had in mind. */
function whyAmbiguous(
  words: string,
  { hits, judged, all }: Record<'hits' | 'judged' | 'all', Offer[]>,
  { has, isKept, isSecret }: { has(offer: Offer): boolean; isKept(text: string): boolean } & Comparing,
): { said: string; meant: Offer[]; isEverywhere?: boolean } | undefined {
  const [hit, second] = hits.filter(({ value }) => !hasWords(`${value.label}:`, words))
  if (!hit) return undefined
  const say = (offers: Offer[]): string =>
    sayValues(
      offers.map(({ value }) => value),
      { isSecret },
    )
  const { label, lines, text } = hit.value
  const lacking = judged.filter(
    one => !has(one) && one.table === hit.table && one.value.label === label && one.attribute === hit.attribute,
  )
  if (second) {
    const meant = second.value.label === label ? [hit] : [hit, second]
    return { said: `it is in ${say(hits)}`, meant, isEverywhere: meant.length === 1 && lacking.length === 0 }
  }
  const elsewhere = hit.table && all.find(one => one.table === hit.table && one.value.label !== label && has(one))
  const beside = judged.find(({ value }) => value.lines === lines && value.label === elsewhere?.value.label)
  if (beside) return { said: `it is in two columns, and the row has ${say([hit, beside])}`, meant: [beside, hit] }
  if (lacking.length > 0) {
    // In JSON on one line, `only` keeps every item.
    const named = isKept(hit.value.place) ? undefined : lacking.find(({ value }) => isKept(value.place))
    return { said: `it is in ${say([hit])}, but not in ${say(lacking)}`, meant: [named ?? hit] }
  }
  const isWhole = spellingsOf(hit).some(one => one === words) || text.includes('\n') || label === ''
  return isWhole ? undefined : { said: `it is only a part of ${say([hit])}`, meant: [hit] }
}
