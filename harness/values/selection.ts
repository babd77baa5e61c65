// What a selector finds in an output. Each sentence in it completes `node-1 …`.
import { inOneLine } from '../text/words.ts'
import type { Layout } from './layout.ts'

/** An output, as far as selectors read it. */
export interface Readable {
  text: string
  /** what a message may quote of it: a secret that has been cut short can no longer be masked */
  shown?: string | undefined
  layout?: Layout | undefined
  markup?: string | undefined
}

export interface Value {
  /** where it is: `Link of ha1` */
  place: string
  /** the name of its column, field or key */
  label: string
  text: string
  /** the text from which `extract` has taken it */
  whole?: string
  /** a number of JSON or of a metric, for which 1 and 1.0 are the same */
  isNumber?: boolean
  /** it has several values in it */
  compound?: 'list' | 'record' | undefined
  /** the CSS classes, of which one must be the expected one */
  classes?: string[]
  /** the lines of the output that show it */
  lines?: string[]
  /** the page masks it */
  isSecret?: boolean | undefined
  /** why it may be misread; it completes the sentence `the value …` */
  doubt?: string | undefined
}

export interface Selection {
  values: Value[]
  /** why nothing can be concluded */
  doubt?: string | undefined
  /** the doubt is only that the output, which is otherwise readable, has no such key or label */
  isAbsent?: boolean
  /** why a value may be missing, although those that were found are right */
  gap?: string | undefined
  /** a member that is there, and gave no value */
  skipped?: Skipped | undefined
  /** set if there are no values, although their table or list is there */
  lack?: string
  /** the selector takes all of a table or list, and that is empty */
  isEmptyList?: boolean
  /** the selector names nothing that the output must have, so it would also find values in an error message */
  isLoose?: boolean
}

export interface Skipped {
  said: string
  /** completes the sentence `if that is right, …` */
  advice: string
  /** the selector takes all of a list in each member, and this one's is empty */
  isEmptyList?: boolean
}

export function saySkipped({ said, advice }: Skipped): string {
  return `${said}: if that is right, ${advice}`
}

export function doubted(doubt: string): Selection {
  return { values: [], doubt }
}

export function absent(doubt: string): Selection {
  return { values: [], doubt, isAbsent: true }
}

/** Whether a key or attribute says which item of a list this is. Any other may be a secret. */
export function isNameKey(key: string): boolean {
  return /^(?:name|id|host|node|member)$|name$/i.test(key)
}

const mostNames = 12
const mostCharacters = 120

/** A text from a node, on one line and of a limited length. */
export function shortened(text: string): string {
  const line = inOneLine(text.slice(0, 10 * mostCharacters))
  return line.length > mostCharacters ? `${line.slice(0, mostCharacters)}…` : line
}

/** What the output has instead: `"Name", "State" and 3 more`. */
export function sayNames(names: Iterable<string>): string {
  const all = [...new Set(names)].filter(name => name !== '')
  const shown = all.slice(0, mostNames).map(name => `"${shortened(name)}"`)
  return `${shown.join(', ')}${all.length > mostNames ? ` and ${all.length - mostNames} more` : ''}` || 'none'
}

export function sayOthers(names: string[]): string {
  return names.some(Boolean) ? `, only ${sayNames(names)}` : ''
}

export function sayText(text: string): string {
  return text.trim() === '' ? 'nothing' : `"${shortened(text)}"`
}

/** The items that have this name, or else those that have it in another letter case. */
export function named<T>(name: string, items: T[], namesOf: (item: T) => string[]): T[] {
  const wanted = plainName(name)
  const alike = items.filter(item => namesOf(item).some(one => plainName(one).toLowerCase() === wanted.toLowerCase()))
  const same = alike.filter(item => namesOf(item).some(one => plainName(one) === wanted))
  return same.length > 0 ? same : alike
}

export function plainName(text: string): string {
  return inOneLine(text).replace(/ ?[:：]$/, '')
}
