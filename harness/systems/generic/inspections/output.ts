// What reading a command, a URL or a page gives, and the limits of a read.
import { AccessError } from '../../../access.ts'

export interface Output {
  /** a command's stdout, the body of a response, or the visible text of a page */
  text: string
  /** a command's stderr */
  errors?: string
  /** the text with a page's secrets masked, if that differs from `text` */
  masked?: string
  /** the text with the capitals that a page's styles add */
  styled?: string
  /** the text of a login page that was shown instead of the content, or before it */
  loginPage?: string | undefined
  /** why a page may lack some of its content */
  incomplete?: string | undefined
  /** why the read does not count as a success: `exited 2`, `answered 503` */
  failure?: string
  /** the failure is a timeout, which is missing evidence */
  timedOut?: boolean
  picture?(): Promise<Uint8Array | undefined>
}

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

/**
 * Takes the screenshot of a page that failed its check now. If it waited for the end of the step, the time limit
 * might have interrupted the next read of that page, which closes it.
 */
export async function picturedNow(picture: Output['picture']): Promise<Output['picture']> {
  const taken = await picture?.()
  return taken && (() => Promise.resolve(taken))
}
