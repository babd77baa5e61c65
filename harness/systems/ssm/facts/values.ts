// Converts the values that a source of the target file gives for a fact, and records what is only partly readable.
import { isIP } from 'node:net'
import { attemptToRead, partlyReadable, Unreadable } from '../../../unreadable.ts'
import { quoted } from '../../transcripts/transcript.ts'

/** For a fact that is no list, so that there is exactly one value, and that is among the fact's `values`. */
export function onlyValue<T extends string>([value]: string[]): T {
  return value as T
}

export function addressOf(text: string): string {
  if (isIP(text) === 0) throw new Unreadable(`${quoted(text)} is not an address`)
  return text
}

/** A copy with some fields converted. Unreadable fields stay so. */
export function changed<T extends object>(value: T, changes: { [Key in keyof T]?: (field: T[Key]) => T[Key] }): T {
  const keys = Object.keys(value) as (keyof T)[]
  const fields = keys.map(key => [key, () => (changes[key] ? changes[key](value[key]) : value[key])])
  return partlyReadable(Object.fromEntries(fields) as { [Key in keyof T]: () => T[Key] })
}

/** What a sample or a message has in place of a field. */
export const marks = { unreadable: '(unreadable)', notChecked: '(not checked)' }

export function isUnread(field: unknown): boolean {
  return field === marks.unreadable || field === marks.notChecked
}

/** A plain copy, with a mark in place of each field that would throw. */
export function marked(value: unknown): unknown {
  if (value instanceof Unreadable) return value.isLeftOut ? marks.notChecked : marks.unreadable
  if (Array.isArray(value)) return value.map(marked)
  if (typeof value !== 'object' || value === null) return value
  const fieldOf = (key: string): unknown => attemptToRead(() => (value as Record<string, unknown>)[key])
  return Object.fromEntries(Object.keys(value).map(key => [key, marked(fieldOf(key))]))
}

/** A value for a message, or its mark. */
export function told(read: () => string): string {
  return marked(attemptToRead(read)) as string
}
