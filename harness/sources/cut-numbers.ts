// Recognizes an `extract` that takes only a part of a number, as `(\d+)` does of `1,250` or `1h 20m`.
import { meetsRule } from '../text/number-rules.ts'
import { UserPattern } from '../text/user-pattern.ts'

/** The first such number whose rest matters. Without `rules` its decimals do not, since it may be a version. */
export function cutNumberIn(text: string, extract: string, rules: string[]): string | undefined {
  for (const { 1: value = '', indices = [] } of text.matchAll(new UserPattern(extract, 'dgm'))) {
    const [[from, to] = [0, 0], [start, end] = [0, 0]] = indices
    if (!/^-?\d[\d.,]*$/.test(value)) continue
    // A separator that the pattern names is meant as one.
    const head = start === from ? /(?:(?<!\w)-)?(?:\d+[.,'])*\d*$/ : /(?:(?<!\w)-)?\d*$/
    const tail = end < to ? /^\d*/ : rules.length > 0 ? anyRest : thousands
    const [left, right] = [text.slice(Math.max(0, start - longestNumber), start), text.slice(end, end + longestNumber)]
    const before = head.exec(left)?.[0] ?? ''
    const whole = before + value + (tail.exec(right)?.[0] ?? '')
    if (whole !== value && (rules.length === 0 || rules.some(rule => meetsRule(whole, rule) !== true))) return whole
    // A further part only makes a duration longer.
    if (rules.every(rule => meetsRule(String(Number.MAX_SAFE_INTEGER), rule) === true)) continue
    const larger = (start === from && startsWithUnit.test(right) && largerParts.exec(left)?.[0]) || ''
    const smaller = (end === to && smallerParts.exec(right)?.[0]) || ''
    if (/[1-9]/.test(larger + smaller)) return larger + value + smaller
  }
  return undefined
}

const largeUnit = ' ?(?:[wdhm]|(?:week|day|hour|hr|minute|min)s?)'
const timeUnit = `(?:${largeUnit}| ?(?:s|secs?|seconds?))(?![a-z])`
const startsWithUnit = new RegExp(`^${timeUnit}`)
const largerParts = new RegExp(String.raw`\b(?:\d+${largeUnit}[,:]? ?)+$`)
const smallerParts = new RegExp(String.raw`^${largeUnit}(?:[,:]? ?\d+(?:${timeUnit}|(?::\d\d)+))+`)

const longestNumber = 40
const thousands = /^(?:[,'’\u00A0\u202F]\d{3}(?!\d))*/
const anyRest = /^\d*(?:[.,:'’\u00A0\u202F]\d+)*(?:e[-+]?\d+|[dhm]\d\w*|[kKMG]\b)?/
