// A mistake at one place in a test plan, and the advice for a name that is misspelt.
import { messageOf } from '../../../harness/text/error-text.ts'
import { nearName } from '../../input/near.ts'

export class PlanMistake extends Error {
  override name = 'PlanMistake'
  readonly path: string[]

  /** If `cause` is a mistake itself, its path continues this one. */
  constructor(path: (string | number)[], cause: unknown) {
    super(typeof cause === 'string' ? cause : messageOf(cause), { cause })
    this.path = [...path.map(String), ...(cause instanceof PlanMistake ? cause.path : [])]
  }
}

/** Places whatever `read` throws at this key. */
export function atKey<T>(key: string, read: () => T): T {
  try {
    return read()
  } catch (cause) {
    throw new PlanMistake([key], cause)
  }
}

/** The known name that was typed, in any letter case. */
export function spelt<Name extends string>(typed: string, known: readonly Name[]): Name | undefined {
  return known.find(name => name === typed) ?? known.find(name => name.toLowerCase() === typed.toLowerCase())
}

/** Like `spelt`, but throws if there is no such name. */
export function oneOf<Name extends string>(what: string, typed: string, known: readonly Name[]): Name {
  const name = spelt(typed, known)
  if (name === undefined) throw new Error(unknownName(what, typed, known))
  return name
}

export function unknownName(what: string, typed: string, known: readonly string[]): string {
  const shown = typed.slice(0, 100)
  const near = nearName(shown, known)
  const valid = known.length > 0 ? `use one of: ${[...new Set(known)].join(', ')}` : 'there are none'
  return `unknown ${what} ${JSON.stringify(shown)}; ${near === undefined ? valid : `did you mean ${near}?`}`
}
