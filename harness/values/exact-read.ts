// The keys of an exact read: one selector that names values, and the comparisons that each value must meet.

export interface Selector {
  json?: string | undefined
  xpath?: string | undefined
  metric?: string | undefined
  cell?: CellSelector | undefined
  /** the headings of its sections, and then its label */
  field?: string[] | undefined
  attribute?: 'title' | 'class' | 'colour' | undefined
}

export interface CellSelector {
  table?: string | undefined
  /** the text of its first column, or the texts that these columns may have */
  row?: string | Record<string, string[]> | undefined
  /** a heading, or a number from 1 */
  column?: string | undefined
}

export interface Comparisons {
  equals?: string | undefined
  oneOf?: string[] | undefined
  noneOf?: string[] | undefined
  number?: string[] | undefined
  count?: string | undefined
}

export interface ExactRead extends Selector, Comparisons {
  /** its first group is the part of each value that counts */
  extract?: string | undefined
}

export const selectorKeys = ['json', 'xpath', 'metric', 'cell', 'field'] as const
const comparisonKeys = ['equals', 'oneOf', 'noneOf', 'count'] as const
export const exactKeys = [...selectorKeys, 'attribute', ...comparisonKeys] as const

export function hasSelector(read: ExactRead): boolean {
  return selectorKeys.some(key => read[key] !== undefined)
}

/** By themselves, `extract` and `number` keep the rules of a text match. */
export function isExact(read: ExactRead): boolean {
  return exactKeys.some(key => read[key] !== undefined)
}

export function hasComparison(read: ExactRead): boolean {
  return read.number !== undefined || comparisonKeys.some(key => read[key] !== undefined)
}

/** Only bad values are named, so an empty list has none of them. */
export function onlyExcludes({ equals, oneOf, noneOf, number }: Comparisons): boolean {
  return noneOf !== undefined && (equals ?? oneOf ?? number) === undefined
}

/** The plain words before the group of a pattern, which name its value. Empty if there is more to them than spaces. */
export function labelOfPattern(extract: string): string {
  const spaced = extract.replaceAll(/\\[sW][*+]?/g, ' ')
  const [, words = ''] = /^\^? *(\p{L}[\p{L}\d _-]*)(?:[ :=]|\\[[(])*\((?!\?)/u.exec(spaced) ?? []
  return words.replaceAll(/ +/g, ' ').trim()
}

/** Only these keys of a source or an endpoint, or undefined if it is no exact read. */
export function exactPartOf(source: ExactRead): ExactRead | undefined {
  const keys = [...exactKeys, 'extract', 'number'] as const
  return isExact(source) || source.number
    ? Object.fromEntries(keys.flatMap(key => (source[key] === undefined ? [] : [[key, source[key]]])))
    : undefined
}
