// Compares an observed value with the expected part of it, and describes the difference in one line.
import type { PollResult } from '../../time/eventually.ts'
import { attemptToRead, together, Unreadable } from '../../unreadable.ts'
import { markJudged } from './notes.ts'

/** The expected part of a value: any field may be left out, and a regular expression may stand for a string. */
export type Partially<T> = T extends object ? { [K in keyof T]?: Partially<T[K]> | undefined } : T | RegExp

/** Between the keys of a path. A key may contain dots. */
const separator = '\0'

/**
 * A poll result that is satisfied if every expected field matches. A RegExp matches a string. The `observed` text shows
 * the fields that differ, or all expected fields if none does. If none differs but one is unreadable, it throws.
 */
export function shows<T>(value: T, wanted: Partially<NoInfer<T>>): PollResult<T> {
  const unread = new Set<Unreadable>()
  const expected = readablePart(value, wanted, unread)
  const differences = differencesOf(value, expected, '')
  const leftOut = [...unread].filter(({ isLeftOut }) => isLeftOut)
  const [doubt, ...others] = [...unread].filter(({ isLeftOut }) => !isLeftOut)
  if (doubt && differences.length === 0) throw together(doubt, others)
  if (leftOut[0] && expected === undefined) throw leftOut[0]
  markTexts(differences.length === 0 ? seenOf(value, expected) : differences.map(({ seen }) => seen))
  const observed =
    differences.length === 0
      ? say(seenOf(value, expected))
      : differences.map(({ path, seen }) => labelled(path, seen)).join(', ')
  return { value, satisfied: differences.length === 0, observed, ...(leftOut.length > 0 && { leftOut }) }
}

/** The expected value without the fields that are unreadable, which it adds to `unread`. Undefined if none is left. */
function readablePart(value: unknown, expected: unknown, unread: Set<Unreadable>): unknown {
  if (typeof expected !== 'object' || expected === null || expected instanceof RegExp) return expected
  const wanted = Object.entries(expected).filter(([, part]) => part !== undefined)
  const parts = wanted.map(([key, part]): [string, unknown] => {
    const seen = attemptToRead(() => (value as Record<string, unknown> | null | undefined)?.[key])
    if (seen instanceof Unreadable) unread.add(seen)
    return [key, seen instanceof Unreadable ? undefined : readablePart(seen, part, unread)]
  })
  // The length of a list is judged, whatever its items show.
  if (Array.isArray(expected)) return Object.assign([...expected], Object.fromEntries(parts))
  const kept = parts.filter(([, part]) => part !== undefined)
  return kept.length === 0 && wanted.length > 0 ? undefined : Object.fromEntries(kept)
}

/** Marks the lines of the current poll that have one of the texts in this value. */
export function markTexts(value: unknown): void {
  markJudged(wordsIn(value))
}

/** The expected value, with each RegExp replaced by the string that it matched. */
function seenOf(value: unknown, expected: unknown): unknown {
  if (expected instanceof RegExp) return value
  if (typeof expected !== 'object' || expected === null) return expected
  const part = (key: string): unknown => (value as Record<string, unknown> | null | undefined)?.[key]
  if (Array.isArray(expected)) return expected.map((each, index) => seenOf(part(String(index)), each))
  return Object.fromEntries(Object.entries(expected).map(([key, each]) => [key, seenOf(part(key), each)]))
}

function differencesOf(value: unknown, expected: unknown, path: string): { path: string; seen: unknown }[] {
  if (expected === undefined) return []
  if (expected instanceof RegExp)
    return typeof value === 'string' && expected.test(value) ? [] : [{ path, seen: value }]
  if (typeof expected !== 'object' || expected === null)
    return Object.is(value, expected) ? [] : [{ path, seen: value }]
  if (Array.isArray(expected) && (!Array.isArray(value) || value.length !== expected.length))
    return [{ path, seen: value }]
  const inParts = Object.entries(expected).flatMap(([key, part]) =>
    differencesOf(
      (value as Record<string, unknown> | null | undefined)?.[key],
      part,
      path === '' ? key : path + separator + key,
    ),
  )
  // An index means nothing to a reader, so a list of texts is shown whole.
  const isTexts = Array.isArray(value) && value.every(each => typeof each === 'string')
  return isTexts && inParts.length > 0 ? [{ path, seen: value }] : inParts
}

/** One line of text for any plain value: `cluster: Normal, active node: primary-node`. */
export function say(value: unknown): string {
  if (value instanceof RegExp) return String(value)
  if (value instanceof Unreadable) return '(unreadable)'
  if (Array.isArray(value)) return value.length === 0 ? 'none' : `[${value.map(say).join('; ')}]`
  if (typeof value !== 'object' || value === null)
    return value === undefined ? 'absent' : value === '' ? '(blank)' : String(value as string | number | boolean)
  return Object.entries(flat(value))
    .map(([path, part]) => labelled(path, part))
    .join(', ')
}

/** `active.publicAddress` reads `active public address`. Names and addresses that serve as keys stay as they are. */
function labelled(path: string, value: unknown): string {
  const words = path
    .split(separator)
    .map(key => (/^[a-z]+(?:[A-Z][a-z]+)+$/.test(key) ? key.replaceAll(/(?=[A-Z])/g, ' ').toLowerCase() : key))
  return path === '' ? say(value) : `${words.join(' ')}: ${say(value)}`
}

/** Patterns for the texts in a value. Numbers and flags are left out, because they would match unrelated lines. */
function wordsIn(value: unknown): RegExp[] {
  if (value instanceof Unreadable) return []
  if (typeof value === 'object' && value !== null) return fieldsOf(value).flatMap(([, part]) => wordsIn(part))
  const lines = typeof value === 'string' ? value.split('\n').filter(line => line.trim() !== '') : []
  return lines.map(line => new RegExp(`(?<![\\w-])${RegExp.escape(line.trim())}(?![\\w-])`))
}

function flat(value: object, prefix = ''): Record<string, unknown> {
  return Object.fromEntries(
    fieldsOf(value).flatMap(([key, part]) =>
      typeof part === 'object' && part !== null && ![Array, RegExp, Unreadable].some(kind => part instanceof kind)
        ? Object.entries(flat(part as object, prefix + key + separator))
        : [[`${prefix}${key}`, part]],
    ),
  )
}

/** Like `Object.entries`, with the reason in place of an unreadable field. */
function fieldsOf(value: object): [string, unknown][] {
  return Object.keys(value).map(key => [key, attemptToRead(() => (value as Record<string, unknown>)[key])])
}

/** A poll result that is not satisfied, with a description of what was observed. */
export function unlike<T>(value: T, observed: string): PollResult<T> {
  return { value, satisfied: false, observed }
}
