// Compares an observed value with the expected part of it, and describes the difference in one line.
import type { PollResult } from '../../time/eventually.ts'

/** The expected part of a value: any field may be left out, and a regular expression may stand for a string. */
export type Partially<T> = T extends object ? { [K in keyof T]?: Partially<T[K]> | undefined } : T | RegExp

/**
 * A poll result that is satisfied if every expected field matches. A RegExp matches a string. The `observed` text shows
 * the fields that differ, or all expected fields if none does.
 */
export function shows<T>(value: T, expected: Partially<NoInfer<T>>): PollResult<T> {
  const differences = differencesOf(value, expected, '')
  const observed =
    differences.length === 0
      ? say(seenOf(value, expected))
      : differences.map(({ path, seen }) => `${path} ${say(seen)}`).join(', ')
  return { value, satisfied: differences.length === 0, observed }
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
  return Object.entries(expected).flatMap(([key, part]) =>
    differencesOf(
      (value as Record<string, unknown> | null | undefined)?.[key],
      part,
      path === '' ? key : `${path}.${key}`,
    ),
  )
}

/** One line of text for any plain value: `cluster Normal, active.node primary-node`. */
export function say(value: unknown): string {
  if (value instanceof RegExp) return String(value)
  if (Array.isArray(value)) return value.length === 0 ? 'none' : `[${value.map(say).join('; ')}]`
  if (typeof value !== 'object' || value === null)
    return value === undefined ? 'absent' : value === '' ? '(blank)' : String(value as string | number | boolean)
  return Object.entries(flat(value))
    .map(([path, part]) => `${path} ${say(part)}`)
    .join(', ')
}

function flat(value: object, prefix = ''): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(value).flatMap(([key, part]) =>
      typeof part === 'object' && part !== null && !Array.isArray(part) && !(part instanceof RegExp)
        ? Object.entries(flat(part as object, `${prefix}${key}.`))
        : [[`${prefix}${key}`, part]],
    ),
  )
}

/** A poll result that is not satisfied, with a description of what was observed. */
export function unlike<T>(value: T, observed: string): PollResult<T> {
  return { value, satisfied: false, observed }
}
