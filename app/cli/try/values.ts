// Lists the values of an output, each with the whole check that reads it.
import type { SourceResult } from '../../../harness/source-result.ts'
import { lineFilter, type Place } from '../../../harness/sources/placeholders.ts'
import { conditionKeys, type Source } from '../../../harness/target/keys/source.ts'
import { inOneLine } from '../../../harness/text/words.ts'
import { contains } from '../../../harness/values/compare.ts'
import { offersIn, sayKeys } from '../../../harness/values/offers.ts'
import { secretsIn } from '../../../harness/values/secrets.ts'
import type { Listing } from './trial.ts'

const mostValues = 200
/** A longer text is prose, and no value to compare. */
const mostCharacters = 200

/** `source` is as the user wrote it. Its `only`, `ignore` and `expect` narrow the list. */
export function listingOf(source: Source, { output }: SourceResult, place: Place): Listing {
  const [isKept, isSecret] = [lineFilter(source, place), secretsIn(output)]
  const all = output.failure === undefined ? offersIn(output) : []
  const kept = all.filter(({ value }) => value.text.length <= mostCharacters && (value.lines?.some(isKept) ?? true))
  const meant = kept.filter(({ value }) =>
    source.expect?.some(words => contains(`${value.place}: ${value.text}`, words)),
  )
  const offers = kept.length > mostValues && meant.length > 0 ? meant : kept
  const reading = Object.entries(source).filter(
    ([key]) => key === 'timeout' || ![...conditionKeys, 'primary'].includes(key),
  )
  const values = offers.slice(0, mostValues).flatMap(offer => {
    const { place: where, text } = offer.value
    const selector = isSecret(offer.value) ? undefined : offer.selector()
    const check = selector && `{ ${sayKeys({ ...Object.fromEntries(reading), ...selector, equals: inOneLine(text) })} }`
    return check ? { place: where, value: text, check } : []
  })
  return { values, furtherValues: kept.length - Math.min(offers.length, mostValues) }
}
