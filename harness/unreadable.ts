// The error for an answer that Haywire does not understand. It is missing evidence, and never a failure of the cluster.
import { AccessError } from './access.ts'

/** What would make an answer readable. `repairLines` words it. */
export interface Repair {
  output?: { of: string; lines: string[] }
  /** the entry for `readings`, and the keys of `labels` that may be enough instead */
  entry?: {
    name: string
    keys: string[]
    labels?: string[] | undefined
    isRequired?: boolean | undefined
    isReplaced?: boolean
  }
  advice?: string
}

export interface UnreadableOptions extends ErrorOptions {
  /** its key under `readings` and `notChecked` in the target file */
  fact?: string | undefined
  repair?: Repair | undefined
  /** the other facts that the same step could not read */
  others?: Unreadable[]
  /** it is not checked, as if listed under `notChecked`, so nothing may wait for it or judge it */
  isLeftOut?: boolean | undefined
}

/** A step that ends with this error is inconclusive, and the scenario goes on. Its message is one line. */
export class Unreadable extends AccessError {
  override name = 'Unreadable'
  readonly fact: string | undefined
  readonly repair: Repair | undefined
  readonly others: Unreadable[]
  readonly isLeftOut: boolean

  constructor(message: string, { fact, repair, others = [], isLeftOut = false, ...options }: UnreadableOptions = {}) {
    super('broken', message, options)
    this.fact = fact
    this.repair = repair
    this.others = others
    this.isLeftOut = isLeftOut
  }
}

/** Ends a step as not checked instead of inconclusive, for example because only a wording differs from the manual. */
export function notChecked(why: string): Unreadable {
  return new Unreadable(why, { isLeftOut: true })
}

/** The first one, which now brings the repairs of the others along. */
export function together({ message, fact, repair, isLeftOut, others }: Unreadable, more: Unreadable[]): Unreadable {
  return new Unreadable(message, { fact, repair, isLeftOut, others: [...others, ...more] })
}

/** An `Unreadable` as results have it. */
export interface Unread {
  fact?: string
  why: string
  repair?: Repair | undefined
}

export function unreadOf({ fact, message: why, repair }: Unreadable): Unread {
  return { why, ...(fact && { fact }), ...(repair && { repair }) }
}

/** The value, or the reason why it is unreadable. Any other error is thrown. */
export function attemptToRead<T>(read: () => T): T | Unreadable {
  try {
    return read()
  } catch (error) {
    if (error instanceof Unreadable) return error
    throw error
  }
}

/** Undefined if it is unreadable or not checked. Use it only if something else names what is left out. */
export function ifReadable<T>(read: () => T): T | undefined {
  const value = attemptToRead(read)
  return value instanceof Unreadable ? undefined : value
}

/** Undefined if the fact is listed under `notChecked`. One that is only unreadable still throws. */
export function ifChecked<T>(read: () => T): T | undefined {
  const value = attemptToRead(read)
  if (!(value instanceof Unreadable)) return value
  if (value.isLeftOut) return undefined
  throw value
}

/**
 * An object whose unreadable fields throw `Unreadable` when they are used. So the others can still be judged, and none
 * is mistaken for an empty value.
 */
export function partlyReadable<T extends object>(fields: { [Key in keyof T]: () => T[Key] }): T {
  const properties = Object.entries<() => unknown>(fields).map(([key, read]): [string, PropertyDescriptor] => {
    const value = attemptToRead(read)
    const get = (): never => {
      throw value
    }
    return [key, { enumerable: true, ...(value instanceof Unreadable ? { get } : { value }) }]
  })
  return Object.defineProperties({}, Object.fromEntries(properties)) as T
}

/** Why fields of this value, at any depth, are unreadable. */
export function unreadableIn(value: unknown): Unreadable[] {
  if (typeof value !== 'object' || value === null) return []
  const fields = Object.keys(value).map(key => attemptToRead(() => (value as Record<string, unknown>)[key]))
  return [
    ...new Set(fields.flatMap(field => (field instanceof Unreadable ? [field, ...field.others] : unreadableIn(field)))),
  ]
}

/** Throws if a field of this value, at any depth, is unreadable. One that is not checked is accepted. */
export function requireReadable(value: unknown): void {
  const doubt = unreadableIn(value).find(({ isLeftOut }) => !isLeftOut)
  if (doubt) throw doubt
}
