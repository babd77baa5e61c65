// Compares each selected value as a whole, and answers yes, no or unknown.
import { normalized } from '../text/ip-address.ts'
import { meetsRule } from '../text/number-rules.ts'
import { missingValue } from '../text/word-lists.ts'
import { hasWords, inOneLine } from '../text/words.ts'
import { hasComparison, onlyExcludes, type Comparisons } from './exact-read.ts'
import { saySkipped, shortened, type Selection, type Value } from './selection.ts'

export interface Compared {
  answer: boolean | null
  /** completes the sentence `node-1 …` */
  said: string
}

export interface Comparing {
  /** another way to write the value, such as a node's full name */
  respelt?(text: string): string
  isSecret?(value: Value): boolean
}

/** How many values a sentence names. */
const mostValues = 4

export function compare(selection: Selection, wanted: Comparisons, comparing: Comparing = {}): Compared {
  const { values, doubt, gap } = selection
  if (doubt !== undefined) return { answer: null, said: doubt }
  if (values.length === 0) return compareNothing(selection, wanted)
  const say = (some: Value[]): string => `showed ${sayValues(some, comparing)}`
  const results = values.map(value => ({ value, holds: holdsFor(value, wanted, comparing) }))
  const wrong = results.flatMap(({ value, holds }) => (holds === false ? value : []))
  if (wrong.length > 0) return { answer: false, said: `${say(wrong)}, expected ${sayWanted(wanted)}` }
  for (const { value, holds } of results)
    if (typeof holds === 'object') return { answer: null, said: `${say([value])}, but ${holds.unclear}` }
  if (wanted.count === undefined) {
    const missing = gap ?? whySkipped(selection, wanted)
    return missing === undefined ? { answer: true, said: say(values) } : { answer: null, said: missing }
  }
  if (values.length === 1 && values[0]?.compound === 'list')
    return { answer: null, said: `${say(values)}, which is one list: to count its items, end the path in [*]` }
  const isRight = meetsRule(String(values.length), wanted.count)
  if (isRight === false)
    return { answer: false, said: `${say(values)} (${values.length} in all), expected ${wanted.count} in all` }
  if (isRight !== true) return { answer: null, said: `${say(values)}, but ${isRight.unclear}` }
  // Only a number that excludes fewer values accounts for one that is missing.
  const isAccounted = gap === undefined || meetsRule('0', wanted.count) === false
  return isAccounted ? { answer: true, said: say(values) } : { answer: null, said: gap }
}

export function holdsFor(value: Value, wanted: Comparisons, { respelt }: Comparing): boolean | { unclear: string } {
  const { equals, oneOf, noneOf, number = [] } = wanted
  if (value.doubt !== undefined) return { unclear: `that value ${value.doubt}` }
  const spellings = value.classes ?? [value.text, respelt?.(value.text) ?? value.text]
  const is = (text: string): boolean => spellings.some(one => isSame(one, text, value))
  if ((equals !== undefined && !is(equals)) || (oneOf && !oneOf.some(is))) return false
  if (noneOf?.some(text => spellings.some(one => isSame(one.toLowerCase(), text.toLowerCase(), value)))) return false
  const rules = number.map(rule => meetsRule(value.text, rule))
  if (rules.includes(false)) return false
  const isOnlyExcluded = noneOf !== undefined && (equals ?? oneOf) === undefined
  return rules.find(one => one !== true) ?? (isOnlyExcluded ? whyNotExcluded(value, noneOf) : undefined) ?? true
}

/** Whether the text has these words among others, in any letter case, or as a part of a name such as `SYNC_FAILED`. */
export function contains(text: string, words: string): boolean {
  const [whole = '', part = ''] = [text, words].map(one =>
    one.toLowerCase().replaceAll(/[_-](?=\p{L})|(?<=\p{L})_/gu, ' '),
  )
  return part !== '' && whole.includes(part) && hasWords(whole, part)
}

/** `Link of ha1: down; Link of ha2: up` */
export function sayValues(values: Value[], { isSecret }: Comparing = {}): string {
  const said = values.slice(0, mostValues).map(value => {
    const text = isSecret?.(value) ? '…' : shortened(value.text)
    return value.place === '' ? `"${text}"` : `${shortened(value.place)}: ${text || '(empty)'}`
  })
  return said.join('; ') + (values.length > mostValues ? ` and ${values.length - mostValues} more` : '')
}

/** What each value must be: `up`, `one of up, idle`. */
function sayWanted({ equals, oneOf, noneOf, number = [] }: Comparisons): string {
  const all = (texts: string[]): string => texts.map(text => text || '(empty)').join(', ')
  return [
    ...(equals === undefined ? [] : [all([equals])]),
    ...(oneOf ? [`one of ${all(oneOf)}`] : []),
    ...(noneOf ? [`${noneOf.length > 1 ? 'none of' : 'not'} ${all(noneOf)}`] : []),
    ...number,
  ].join(' and ')
}

/** Without a comparison, the values are compared with other values, which shows one that is missing. */
function whySkipped({ skipped }: Selection, wanted: Comparisons): string | undefined {
  const counts = skipped && hasComparison(wanted) && !(skipped.isEmptyList && onlyExcludes(wanted))
  return counts ? saySkipped(skipped) : undefined
}

function compareNothing({ lack = '', isEmptyList, isLoose }: Selection, wanted: Comparisons): Compared {
  const { count } = wanted
  const expectsNone = count === undefined ? onlyExcludes(wanted) && isEmptyList : meetsRule('0', count) === true
  if (!expectsNone) return { answer: false, said: lack }
  return isLoose
    ? { answer: null, said: `${lack}, and nothing shows that this is an empty list: select it by a heading or a key` }
    : { answer: true, said: lack }
}

function isSame(found: string, wanted: string, { isNumber }: Value): boolean {
  if (found === wanted || (isNumber && wanted.trim() !== '' && isSameNumber(found, wanted))) return true
  return normalized(inOneLine(found)) === normalized(inOneLine(wanted))
}

/** As floating-point numbers, two large integers are equal although their last digits differ. */
function isSameNumber(found: string, wanted: string): boolean {
  const isInteger = (text: string): boolean => /^[-+]?\d+$/.test(text)
  return isInteger(found) && isInteger(wanted) ? BigInt(found) === BigInt(wanted) : Number(found) === Number(wanted)
}

/** A value that differs from the bad ones is not thereby a good one. */
function whyNotExcluded({ text, compound, classes }: Value, noneOf: string[]): { unclear: string } | undefined {
  if (compound) return { unclear: 'that is more than one value: select the values in it' }
  const advice = 'name the good values with `equals` or `oneOf`'
  if (text === '' || missingValue.test(text)) return { unclear: `a missing value may stand for anything: ${advice}` }
  const part = classes ? undefined : noneOf.find(one => contains(text, one))
  return part === undefined ? undefined : { unclear: `that contains "${part}": ${advice}` }
}
