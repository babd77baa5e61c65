// What reading a command, a URL or a page gives, and the limits of a read.
import { AccessError } from '../access.ts'
import type { Output } from '../source-result.ts'

export type { Output }

/** Status commands often run into a timeout of their own for a lost node. */
export const readLimitS = 20

export const mostCharacters = 256 * 1024
export const tooMuch = `gave more than ${mostCharacters / 1024} KiB of text`

/** Thrown by a poll that says nothing about the cluster. An assertion that ends with one is unknown. */
export class NoEvidence extends AccessError {
  constructor(message: string) {
    super('broken', message)
  }
}

/** Thrown by a poll that saw nothing but timeouts. */
export class OnlyTimeouts extends NoEvidence {
  override name = 'OnlyTimeouts'
}

/** Thrown by a poll to which the product answered with an error message. */
export class ProductError extends NoEvidence {
  override name = 'ProductError'
}

/** Thrown by a poll that got a complete answer, which is neither the expected one nor a wrong one. */
export class UnclearAnswer extends NoEvidence {
  override name = 'UnclearAnswer'
}

/**
 * Takes the screenshot of a page that failed its check now. If it waited for the end of the step, the time limit
 * might have interrupted the next read of that page, which closes it.
 */
export async function picturedNow(picture: Output['picture']): Promise<Output['picture']> {
  const taken = await picture?.()
  return taken && (() => Promise.resolve(taken))
}

/** What the failure of a request means. `why` is a word such as `refused`, `timeout` or `http 503`. */
export function failedBy(why: string): Pick<Output, 'unanswered' | 'connection'> {
  if (why === 'refused') return { connection: 'refused' }
  if (['timeout', 'unreachable', 'reset'].includes(why)) return { connection: 'lost', unanswered: true }
  return /^http (?!40[137]|429)/.test(why) ? {} : { unanswered: true }
}
