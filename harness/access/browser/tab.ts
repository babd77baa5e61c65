// One browser tab that loads pages with a user's timeout, and drops its connections after a failed load.
import type { BrowserContext, Page, Response } from 'playwright-core'
import { AccessError } from '../../access.ts'
import { giveUpPage } from '../../scenario/steps/notes.ts'
import type { KeptBrowser } from './browser.ts'
import { freshPageIn, verifyingContext, type HttpLogin } from './fresh-page.ts'
import { readStorage, restoreStorage, type WebStorage } from './web-storage.ts'
import type { BrowserProxy, Route } from './browser-proxy.ts'
import { isDistrust } from '../http/trust.ts'

/** How long a user waits for a page. The pages normally load in about 50 ms. */
export const pageLimitMs = 4000

/** Each page that a tab has left takes about 8 MB, and Chromium would keep dozens of them. */
const loadsKept = 4

/** A page did not load, or the wrong one did. The message is short: `timeout`, `refused` or `http 503`. */
export class NoPage extends Error {
  override name = 'NoPage'
}

/** Adds the URL to the error if the page does not load. */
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
  readonly #login: HttpLogin
  readonly #route: Route
  #proxy: BrowserProxy | undefined
  #context: BrowserContext | undefined
  #page: Page | undefined
  /** kept when the connections are dropped, as a session may survive a failover */
  #cookies: Cookies = []
  #storage: WebStorage | undefined
  #hasKeptConnection = false
  /** how many requests the browser has dropped because the test host's interfaces changed */
  #drops = 0
  #loads = 0
  /** why a page, such as the answer to a form, was not requested during this attempt */
  #unverified: string | undefined

  /** Opens nothing until the first page is requested. `login` is for HTTP authentication. */
  constructor(browser: KeptBrowser, route: Route, login: HttpLogin = {}) {
    this.#route = route
    this.#login = login
    this.#browser = browser
  }

  /** The tab's page, opened on first use. */
  async page(): Promise<Page> {
    return this.#page ?? (await this.#newPage())
  }

  /** Another page in the same session, which the caller closes. */
  async secondPage(): Promise<Page> {
    await this.keepCookies()
    const page = await freshPageIn((await this.page()).context())
    if (this.#storage) await page.addInitScript(restoreStorage, this.#storage)
    return page
  }

  /** Whether any cookie or storage has been saved. */
  get hasState(): boolean {
    return [this.#cookies, this.#storage?.local, this.#storage?.session].some(entries => entries?.length)
  }

  /** Whether a server has kept a connection open. If it was asked to close it, it may refuse the next request there. */
  get hasKeptConnection(): boolean {
    return this.#hasKeptConnection
  }

  /** The page, if one is open. */
  get openPage(): Page | undefined {
    return this.#page
  }

  /** Saves the page's cookies and storage, which are restored if the tab is reopened. */
  async keepCookies(): Promise<Cookies> {
    this.#cookies = (await this.#page?.context().cookies()) ?? this.#cookies
    this.#storage = (await this.#page?.evaluate(readStorage).catch(() => undefined)) ?? this.#storage
    return this.#cookies
  }

  /** Closes the page, so that the next one starts with only these cookies: by default, logged out. */
  async forget(cookies: Cookies = []): Promise<void> {
    await this.close()
    this.#cookies = cookies
    this.#storage = undefined
  }

  /**
   * Runs `work`, and rejects with `NoPage` if a page did not load. Rejects with an AccessError instead if the browser
   * died (`broken`) or the test host's interfaces changed (`host-changed`).
   */
  async attempt<T>(work: () => Promise<T>, signal: AbortSignal): Promise<T> {
    signal.throwIfAborted()
    const earlierDrops = this.#drops
    this.#unverified = undefined
    try {
      const result = await work()
      if (this.#unverified !== undefined) throw new NoPage(this.#unverified)
      return result
    } catch (error) {
      const died = !(error instanceof NoPage) && this.#died(error as Error)
      // The open connections may lead to a dead server, so reconnect for the next page.
      if (!(error instanceof NoPage)) await this.#giveUp()
      signal.throwIfAborted()
      // A failure of other access, such as SSH, says nothing about the page.
      if (error instanceof AccessError) throw error
      if (died) throw new AccessError('broken', 'the browser died while loading a page', { cause: error })
      if (dropped(error)) throw hostChanged(error)
      if (error instanceof NoPage) throw error
      // A page whose script or data was dropped stays empty, and a repeated load has less time.
      if (this.#drops > earlierDrops) throw hostChanged(error)
      const why = failureAt(this.#proxy, error) ?? wordOf(error as Error)
      // Such a server may have a new certificate, so an unverified one does not show that its page is down.
      if (this.#route.vouch && isDistrust(why)) throw new AccessError('broken', why, { cause: error })
      throw new NoPage(why, { cause: error })
    }
  }

  /** Loads a URL. Rejects with `NoPage` if the status is 400 or higher. `once` forbids a second request. */
  async goTo(
    page: Page,
    url: string,
    signal: AbortSignal,
    withinMs: number = pageLimitMs,
    { once = false } = {},
  ): Promise<void> {
    // Changing only the fragment would not reload the page.
    if (url.includes('#')) await page.goto('about:blank', { signal })
    this.#loads += 1
    if (this.#loads % loadsKept === 0) void page.requestGC().catch(() => undefined)
    const load = (timeout: number): Promise<Response | null> => loadOnce(page, url, { timeout, signal })
    const response = await (once ? load(withinMs) : asLongAsItTakes(load, withinMs))
    const status = response?.status() ?? 0
    if (status >= 400) throw new NoPage(`http ${status}`)
  }

  /** Whether the browser or the page's process has died unexpectedly. */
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
    const { context, proxy } = await verifyingContext(browser, this.#route, this.#login)
    this.#context = context
    this.#proxy = proxy
    this.#hasKeptConnection = false
    this.#context.on('response', response => {
      this.#hasKeptConnection ||= /keep-alive/i.test(response.headers().connection ?? '')
    })
    this.#context.on('requestfailed', request => {
      const error = { message: request.failure()?.errorText }
      if (dropped(error)) this.#drops += 1
      if (proxy?.isLastRefused && request.isNavigationRequest() && request.frame() === this.#page?.mainFrame())
        this.#unverified ??= failureAt(proxy, error)
    })
    await this.#context.addInitScript(preventRefresh)
    if (this.#storage) await this.#context.addInitScript(restoreStorage, this.#storage)
    await this.#context.addCookies(this.#cookies)
    this.#page = await freshPageIn(this.#context)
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
 * If Chromium drops the request, this rejects only once its error page is shown. That page would otherwise interrupt a
 * retry, which would interrupt the next one, and so on.
 */
export async function loadOnce(
  page: Page,
  url: string,
  limits: { timeout: number; signal: AbortSignal },
): Promise<Response | null> {
  try {
    return await page.goto(url, { ...limits, waitUntil: 'domcontentloaded' })
  } catch (error) {
    if (dropped(error)) await page.waitForURL(/^chrome-error:/, limits).catch(() => undefined)
    throw error
  }
}

/**
 * Retries a request within the page timeout if Chromium dropped it. That happens whenever the test host gains or loses
 * an interface, as when a container starts. Chromium's own reload may then interrupt the retry.
 */
export async function asLongAsItTakes<T>(
  ask: (limitMs: number) => Promise<T>,
  withinMs: number = pageLimitMs,
): Promise<T> {
  const limit = performance.now() + withinMs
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
 * Runs in the browser, and stops pages such as High Availability Status from refreshing themselves. A refresh during
 * the next navigation would replace the requested page.
 */
function preventRefresh(): void {
  // Wait for `load`, as stopping earlier would also cancel the page's images and styles.
  addEventListener('load', () => {
    if (document.querySelector('meta[http-equiv=refresh i]')) window.stop()
  })
}

/** Whether the browser dropped a request because the test host's interfaces changed. */
export function dropped(error: unknown): boolean {
  return /net::ERR_NETWORK_CHANGED/.test((error as Error).message)
}

/** The error for a dropped request, which says nothing about the product. */
export function hostChanged(cause: unknown): AccessError {
  return new AccessError(
    'host-changed',
    'Chromium dropped the request because a network interface of this host appeared or disappeared',
    { cause },
  )
}

/** The true reason, if the browser's error is how it sees a connection that its proxy has given up. */
export function failureAt(proxy: BrowserProxy | undefined, error: unknown): string | undefined {
  const isOfProxy = /net::ERR_(?:SOCKS_|CONNECTION_CLOSED|EMPTY_RESPONSE)/.test((error as Error).message)
  return isOfProxy ? proxy?.lastFailure : undefined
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
