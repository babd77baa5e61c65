// What reading a command, a URL or a page gives, and the limits of a read.

export interface Output {
  /** a command's stdout, the body of a response, or the visible text of a page */
  text: string
  /** a command's stderr */
  errors?: string
  /** the text with a page's secrets masked, if that differs from `text` */
  masked?: string
  /** why the read does not count as a success: `exited 2`, `answered 503` */
  failure?: string
  /** the failure is a timeout, which an overloaded test host may explain */
  timedOut?: boolean
  picture?(): Promise<Uint8Array | undefined>
}

/** Status commands often run into a timeout of their own for a lost node. */
export const readLimitS = 20

export const mostCharacters = 256 * 1024
export const tooMuch = `gave more than ${mostCharacters / 1024} KiB of text`

/** Thrown by a poll that saw nothing but timeouts, so that its step records that nothing was observed. */
export class OnlyTimeouts extends Error {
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
