// Keeps the API token of the target's user fresh, without retrying a refused password so often that the user is locked.

export interface Token {
  bearer: string
  /** The token's lifetime. */
  lastsMs: number
}

/** The product rejected the user name or password. */
export class LogInRefused extends Error {
  override name = 'LogInRefused'
}

/** How long before expiry a token is replaced, as in centreon-plugins. */
const beforeEndMs = 10_000
/** A server that is still starting may refuse a valid login, so retry once after this long. */
const onceMoreAfterMs = 30_000

export class UserToken {
  readonly #ask: (signal?: AbortSignal) => Promise<Token>
  readonly #now: () => number
  #held: Promise<{ bearer: string; until: number }> | undefined
  /** The last token that was accepted. */
  #proven: string | undefined
  #refusals: { at: number; error: LogInRefused }[] = []

  constructor(ask: (signal?: AbortSignal) => Promise<Token>, now = () => performance.now()) {
    this.#ask = ask
    this.#now = now
  }

  /** Rejects if the login is refused. */
  async bearer(signal?: AbortSignal): Promise<string> {
    const held = (this.#held ??= this.#new(signal))
    const forget = (): void => {
      if (this.#held === held) this.#held = undefined
    }
    const { bearer, until } = await held.catch((error: unknown) => {
      forget()
      throw error
    })
    if (this.#now() < until) return bearer
    forget()
    return this.bearer(signal)
  }

  worked(bearer: string): void {
    this.#proven = bearer
  }

  /** Discards a refused token. Returns whether a new one may help, which is so if this one worked before. */
  async refused(bearer: string): Promise<boolean> {
    const held = this.#held
    if ((await held?.catch(() => undefined))?.bearer === bearer && this.#held === held) this.#held = undefined
    return this.#proven === bearer
  }

  async #new(signal: AbortSignal | undefined): Promise<{ bearer: string; until: number }> {
    const last = this.#refusals.at(-1)
    if (last && (this.#refusals.length > 1 || this.#now() < last.at + onceMoreAfterMs)) throw last.error
    try {
      const { bearer, lastsMs } = await this.#ask(signal)
      this.#refusals = []
      return { bearer, until: this.#now() + Math.max(lastsMs - beforeEndMs, lastsMs / 2) }
    } catch (error) {
      if (error instanceof LogInRefused) this.#refusals.push({ at: this.#now(), error })
      throw error
    }
  }
}
