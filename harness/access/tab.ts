// One tab of a browser: pages that come or do not come in the time that a person waits, on connections that are given
// up when one did not.
import type { BrowserContext, Page, Response } from 'playwright-core'
import { AccessError } from '../access.ts'
import { giveUpPage } from '../steps/notes.ts'
import type { KeptBrowser } from './browser.ts'

/** A person gives up on a page that takes longer, in ms. The pages themselves need some 50. */
export const pageLimitMs = 4000

/**
 * A page that did not come, or is not the one that was asked for. The message is short: `timeout`, `refused`, `http
 * 503`.
 */
export class NoPage extends Error {
  override name = 'NoPage'
}

/** For people: a page that did not come is told with its address. */
export async function shownAt<T>(url: string, shown: Promise<T>): Promise<T> {
  try {
    return await shown
  } catch (error) {
    if (error instanceof AccessError) throw error
    const why = error instanceof NoPage ? error.message : wordOf(error as Error)
    throw new NoPage(`${url}: ${why}`, { cause: error })
  }
}

export type Cookies = Awaited<ReturnType<BrowserContext['cookies']>>

export class Tab {
  readonly #browser: KeptBrowser
  #context: BrowserContext | undefined
  #page: Page | undefined
  /** a session outlives the server that began it: it is kept when a connection is given up */
  #cookies: Cookies = []

  /** Nothing is opened before the first page is asked for. */
  constructor(browser: KeptBrowser) {
    this.#browser = browser
  }

  /** Opened when it is first asked for. */
  async page(): Promise<Page> {
    return this.#page ?? (await this.#newPage())
  }

  /** Keeps the cookies of its page for when it has to be opened anew. */
  async keepCookies(): Promise<Cookies> {
    this.#cookies = (await this.#page?.context().cookies()) ?? []
    return this.#cookies
  }

  /** The next page is opened by somebody who has these cookies alone: whom the product does not know, unless said. */
  async forget(cookies: Cookies = []): Promise<void> {
    await this.close()
    this.#cookies = cookies
  }

  /**
   * Rejects with NoPage for whatever kept a page from coming; with an AccessError of kind `broken` when that was the
   * browser's own death, `host-changed` when it was this host's doing.
   */
  async attempt<T>(work: () => Promise<T>, signal: AbortSignal): Promise<T> {
    signal.throwIfAborted()
    try {
      return await work()
    } catch (error) {
      const died = !(error instanceof NoPage) && this.#died(error as Error)
      // The kept connections may lead to a server that has gone without a word: the next visit dials anew.
      if (!(error instanceof NoPage)) await this.#giveUp()
      signal.throwIfAborted()
      // Another witness was asked on the way, and could not be: that says nothing of the page.
      if (error instanceof AccessError) throw error
      if (died) throw new AccessError('broken', 'the browser died while it was to show a page', { cause: error })
      if (dropped(error))
        throw new AccessError(
          'host-changed',
          'this host got or lost a network interface, and Chromium drops what is under way then: that says nothing of the page',
          { cause: error },
        )
      throw error instanceof NoPage ? error : new NoPage(wordOf(error as Error), { cause: error })
    }
  }

  /** Rejects with NoPage for a page that says that it is none. */
  async goTo(page: Page, url: string, signal: AbortSignal): Promise<void> {
    // To go elsewhere in the same document loads nothing.
    if (url.includes('#')) await page.goto('about:blank', { signal })
    const response: Response | null = await asLongAsItTakes(limitMs =>
      page.goto(url, { timeout: limitMs, waitUntil: 'domcontentloaded', signal }),
    )
    const status = response?.status() ?? 0
    if (status >= 400) throw new NoPage(`http ${status}`)
  }

  /** Whether the browser, or the part of it that has the page, is gone, and not by our doing. */
  #died({ message }: Error): boolean {
    return (
      this.#page?.isClosed() === true ||
      this.#context?.browser()?.isConnected() === false ||
      /Target crashed|Page crashed/.test(message)
    )
  }

  async #newPage(): Promise<Page> {
    try {
      return await this.#openPage()
    } catch (cause) {
      throw cause instanceof AccessError
        ? cause
        : new AccessError('broken', 'the browser could not open a page', { cause })
    }
  }

  async #openPage(): Promise<Page> {
    const browser = await this.#browser.launched()
    // Who the server is, is proven elsewhere (probes/http.ts checks its certificate): the browser does not know
    // the twin's CA.
    this.#context = await browser.newContext({
      ignoreHTTPSErrors: true,
      viewport: { width: 1280, height: 900 },
      reducedMotion: 'reduce',
    })
    await this.#context.addInitScript(stayAsItIs)
    await this.#context.addCookies(this.#cookies)
    this.#page = await this.#context.newPage()
    return this.#page
  }

  async #giveUp(): Promise<void> {
    const context = this.#context
    const page = this.#page
    this.#context = undefined
    this.#page = undefined
    await giveUpPage(page, async () => context?.close().catch(() => undefined))
  }

  async close(): Promise<void> {
    const context = this.#context
    this.#context = undefined
    this.#page = undefined
    await context?.close().catch(() => undefined)
  }
}

/**
 * Chromium drops its requests whenever this host gets or loses an interface, as with each start of a container, and
 * loads by itself what it had to drop. That is no answer of the server's, so it is asked again while there is time.
 */
export async function asLongAsItTakes<T>(ask: (limitMs: number) => Promise<T>): Promise<T> {
  const limit = performance.now() + pageLimitMs
  for (;;) {
    try {
      return await ask(Math.max(1, limit - performance.now()))
    } catch (error) {
      if (
        (!dropped(error) && !/interrupted by another navigation/.test((error as Error).message)) ||
        performance.now() >= limit
      )
        throw error
    }
  }
}

/**
 * In the browser, before each document: one that loads itself anew every few seconds, as High Availability Status does,
 * no longer does. Now and then it would do so while the next page is on its way, and take that one's place; whoever
 * wants it anew asks for it.
 */
function stayAsItIs(): void {
  // Not earlier: it would cut off the page's own images and styles as well.
  addEventListener('load', () => {
    if (document.querySelector('meta[http-equiv=refresh i]')) window.stop()
  })
}

/** Whether the browser says that this host's interfaces changed. */
export function dropped(error: unknown): boolean {
  return /net::ERR_NETWORK_CHANGED/.test((error as Error).message)
}

/** `timeout`, `refused`, `unreachable`, `reset`, or the browser's first line. */
function wordOf({ name, message }: Error): string {
  if (name === 'TimeoutError' || /TimeoutError|net::ERR_ABORTED/.test(message)) return 'timeout'
  const code = /net::ERR_(\w+)/.exec(message)?.[1] ?? ''
  const words: [RegExp, string][] = [
    [/REFUSED/, 'refused'],
    [/UNREACHABLE|INTERNET_DISCONNECTED/, 'unreachable'],
    [/TIMED_OUT/, 'timeout'],
    [/RESET|CLOSED|EMPTY_RESPONSE|ABORTED/, 'reset'],
    [/RESPONSE_CODE_FAILURE/, 'http error'],
  ]
  return words.find(([pattern]) => pattern.test(code))?.[1] ?? (code || (message.split('\n')[0] ?? name))
}
