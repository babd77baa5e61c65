// Keeps one session in a peer's web UI across failed pages and restarts, and logs out of it at the end.
import type { BrowserContext, Cookie, Page, Response } from 'playwright-core'
import type { KeptBrowser } from '../../../access/browser/browser.ts'
import { whenLoadFails } from '../../../access/browser/failed-load.ts'
import { PageReader } from '../../../access/browser/page-reader.ts'
import { freshPageIn, verifyingContext } from '../../../access/browser/fresh-page.ts'
import { fields } from '../../../access/browser/phrases.ts'
import type { Seen } from '../../../access/browser/page-query.ts'
import { asLongAsItTakes, dropped, failureAt, hostChanged, loadOnce, NoPage } from '../../../access/browser/tab.ts'
import { milliseconds, type Duration } from '../../../time/duration.ts'
import { giveUpPage } from '../../../scenario/steps/notes.ts'
import { either, limited } from '../../../time/deadline.ts'
import { choose } from './menus.ts'
import { bracketed } from '../../../text/ip-address.ts'
import { webAddress, type ExpresswayTarget } from '../target.ts'
import { anyOf, labelled, wordingFor, type ExpresswayWording } from '../labels.ts'
import { productTrial } from '../../../access/password-trial.ts'
import { fillLoginForm, GuiLogin, type LoginAnswer } from '../../../access/browser/gui-login.ts'
import { saidOn } from './page-contents.ts'
import { Unreadable } from '../../../unreadable.ts'
import { NotObserved } from '../../../time/eventually.ts'
import { isReplaying } from '../../../tape.ts'
import type { Access } from '../../../access.ts'
import type { BrowserProxy, Route } from '../../../access/browser/browser-proxy.ts'
import { fingerprintServedBy } from '../../../access/http/served-certificate.ts'
import { peerTrust } from './peer-trust.ts'

/** A user would give up after this. A page that has to query an unresponsive peer takes a second. */
export const pageWithinMs = 5000
const pageLimitMs = 10_000
const farewellMs = 10_000
const loginWithin: Duration = '30s'

export interface Opened {
  context: BrowserContext
  proxy: BrowserProxy | undefined
  page: Page
  reader: PageReader
  /** aborts when the browser shows its error page */
  failed: AbortSignal
  /** the address that each path through the menus has led to */
  bookmarks: Map<string, string>
}

export interface SessionOptions {
  timeoutFactor: number
  /** returns to a page by its address, which takes a fraction of the CPU that the menus take */
  usesBookmarks: boolean
  access?: Partial<Pick<Access, 'root'>> | undefined
}

export class PeerSession {
  readonly url: string
  readonly #target: ExpresswayTarget
  readonly #browser: KeptBrowser
  readonly #words: ExpresswayWording
  readonly #timeoutFactor: number
  readonly #usesBookmarks: boolean
  readonly #login: GuiLogin
  readonly #route: () => Route
  #opened: Opened | undefined
  #asked: string | undefined
  #confirms = false
  /** the session's cookies, kept after its page was abandoned */
  #cookies: Cookie[] = []
  /** the login was submitted, and its result is not known yet */
  #entering = false
  /** settles when the login on an abandoned page has finished */
  #entered: Promise<void> | undefined
  #closing: Promise<void> | undefined

  constructor(target: ExpresswayTarget, node: string, browser: KeptBrowser, options: SessionOptions) {
    this.url = `https://${bracketed(webAddress(node, target))}:${target.web.port}/`
    this.#target = target
    this.#browser = browser
    this.#words = wordingFor(target)
    this.#timeoutFactor = options.timeoutFactor
    this.#usesBookmarks = options.usesBookmarks
    this.#route = () => ({
      url: this.url,
      ...peerTrust(node, target),
      vouch: () => fingerprintServedBy(node, this.url, options.access),
    })
    this.#login = new GuiLogin({
      trial: signal => productTrial(target, { ...target.web, at: 'GUI', place: this.url }, signal),
    })
  }

  get opened(): Opened | undefined {
    return this.#opened
  }

  /** The text of any confirmation dialog since the last button that changed something. */
  get asked(): string | undefined {
    return this.#asked
  }

  /** Presses a button, accepts one confirmation dialog, and returns the page's message. */
  async send(reader: PageReader, button: string, answeredWithin: Duration, signal: AbortSignal): Promise<string> {
    this.#asked = undefined
    this.#confirms = true
    try {
      const seen = await reader.send(labelled(button, this.#words), signal, { answeredWithin })
      return saidOn(seen, this.#words)
    } finally {
      this.#confirms = false
    }
  }

  /** Logs out, because a peer may allow only a few sessions per administrator. */
  close(): Promise<void> {
    return (this.#closing ??= this.#close().finally(() => {
      this.#closing = undefined
      this.#browser.farewells.delete(this.#farewell)
    }))
  }

  readonly #farewell = (): Promise<void> => this.close()

  async #close(): Promise<void> {
    await this.#entered
    using limit = limited(farewellMs)
    await this.#browser.noteLogout(this.url, this.#logOut(limit.signal))
    const opened = this.#opened
    this.#opened = undefined
    this.#cookies = []
    await opened?.context.close().catch(() => undefined)
  }

  async #logOut(signal: AbortSignal): Promise<void> {
    if (!this.#opened && (this.#cookies.length === 0 || (await this.#load(signal)).isOut)) return
    const reader = this.#opened?.reader
    await reader?.press(anyOf(this.#words.logOut), signal)
    await reader?.until('the login form', seen => seen.field(anyOf(this.#words.password)), signal)
  }

  /** Abandons the current page but keeps its session for the next one. */
  async giveUp(): Promise<void> {
    const opened = this.#opened
    this.#opened = undefined
    if (!opened) return
    if (this.#entering) this.#entered = this.#untilEntered(opened)
    else await this.#leave(opened)
  }

  /** Waits for a pending login, because its session could otherwise never be logged out. */
  async #untilEntered(opened: Opened): Promise<void> {
    this.#entering = false
    using limit = limited(milliseconds(loginWithin), opened.failed)
    const reader = new PageReader(opened.page, { within: loginWithin })
    await reader.until('the menus', seen => this.#isIn(seen) || undefined, limit.signal).catch(() => undefined)
    await this.#leave(opened)
  }

  async #leave({ context, page }: Opened): Promise<void> {
    this.#cookies = (await context.cookies().catch(() => undefined)) ?? this.#cookies
    await giveUpPage(page, () => context.close().catch(() => undefined))
  }

  /**
   * Opens a page through the menus and reads it. After a failure the page is abandoned, and the next visit starts over.
   * If a page of the web UI loads but `read` finds nothing on it, the result is that of `otherwise`, or `Unreadable`.
   */
  async visit<T>(
    menus: string[],
    read: (seen: Seen) => T | undefined,
    signal: AbortSignal,
    otherwise?: (seen: Seen) => T,
  ): Promise<T> {
    const title = menus.at(-1) ?? ''
    if (this.#opened?.failed.aborted) await this.giveUp()
    const isNew = this.#opened === undefined
    try {
      const { page, reader, failed, bookmarks } = this.#opened ?? (await this.open(signal))
      using ended = either(signal, failed)
      using limit = limited(pageLimitMs * this.#timeoutFactor, ended.signal)
      const [from, bookmark] = [page.url(), bookmarks.get(menus.join())]
      const names = menus.map(menu => new RegExp(labelled(menu, this.#words)))
      using load = watchLoad(page)
      if (bookmark === undefined) await choose(page, reader, names, limit.signal)
      else await loadOnce(page, bookmark, { signal: limit.signal, timeout: pageWithinMs * this.#timeoutFactor })
      let last: Seen | undefined
      const find = (seen: Seen): { page: T | undefined } | undefined => {
        last = load.succeeded() ? seen : undefined
        if (seen.field(anyOf(this.#words.password))) return { page: undefined }
        const page = read(seen)
        return page === undefined ? undefined : { page }
      }
      const found = await reader.until(`the page ${title}`, find, limit.signal).catch((error: unknown) => {
        if (!(error instanceof NotObserved) || !last || !this.#isIn(last)) throw error
        if (otherwise) return { page: otherwise(last) }
        throw error.cause instanceof Unreadable ? error.cause : notUnderstood(menus, last)
      })
      if (found.page !== undefined) {
        // An unchanged address does not identify the page, and one with a fragment may not load it anew.
        if (this.#usesBookmarks && page.url() !== from && !page.url().includes('#'))
          bookmarks.set(menus.join(), page.url())
        return found.page
      }
      if (isNew) throw new Error('logged out')
      // A restart of the peer has ended the session.
      await this.giveUp()
      this.#cookies = []
      return await this.visit(menus, read, signal, otherwise)
    } catch (error) {
      const cause: unknown = this.#opened?.failed.reason ?? error
      const failure = failureAt(this.#opened?.proxy, cause)
      await this.giveUp()
      signal.throwIfAborted()
      if (failure !== undefined) throw new NoPage(failure, { cause })
      throw dropped(cause) ? hostChanged(cause) : cause
    }
  }

  async open(signal: AbortSignal): Promise<Opened> {
    await this.#entered
    const { opened, isOut } = await this.#load(signal)
    using ended = either(signal, opened.failed)
    if (isOut) await this.#logIn(opened.page, ended.signal)
    return opened
  }

  /** Loads the start page, in the existing session if there is one. */
  async #load(signal: AbortSignal): Promise<{ opened: Opened; isOut: boolean }> {
    const browser = await this.#browser.launched()
    const { context, proxy } = await verifyingContext(browser, this.#route())
    const page = await freshPageIn(context)
    // The page may ask for confirmation in a browser dialog. Accept only one that follows a deliberate button press.
    page.on('dialog', dialog => {
      this.#asked = dialog.message()
      void (this.#confirms ? dialog.accept() : dialog.dismiss()).catch(() => undefined)
      if (dialog.type() !== 'alert') this.#confirms = false
    })
    const reader = new PageReader(page, { within: `${pageWithinMs * this.#timeoutFactor}ms` })
    const opened = { context, proxy, page, reader, failed: whenLoadFails(page), bookmarks: new Map<string, string>() }
    this.#opened = opened
    await context.addCookies(this.#cookies)
    await asLongAsItTakes(timeout => {
      // A request that this host dropped is not a failure of the page.
      if (opened.failed.aborted) opened.failed = whenLoadFails(page)
      return loadOnce(page, this.url, { signal, timeout })
    }, pageLimitMs * this.#timeoutFactor)
    const isOut = await reader.until(
      'the menus or the login form',
      seen => (seen.field(anyOf(this.#words.password)) ? true : this.#isIn(seen) ? false : undefined),
      signal,
    )
    return { opened, isOut }
  }

  async #logIn(page: Page, signal: AbortSignal): Promise<void> {
    const answer = await this.#login.attempt(() => this.#sendLogin(page, signal), signal)
    if (answer.verdict !== 'accepted') throw new Error(answer.why)
  }

  /** Has a longer timeout than other pages, because an abandoned login uses up one of the peer's few sessions. */
  async #sendLogin(page: Page, signal: AbortSignal): Promise<LoginAnswer> {
    const reader = new PageReader(page, { within: loginWithin })
    const { username, password, login } = this.#words
    const wordsOf = (seen: Seen): string[] =>
      seen.phrases.flatMap(({ role, text }) => (fields.includes(role) || text === '' ? [] : [text]))
    const before = wordsOf(await reader.look(signal))
    await fillLoginForm(reader, { username: anyOf(username), password: anyOf(password) }, this.#target.web, signal)
    this.#entering = true
    this.#browser.farewells.add(this.#farewell)
    await reader.press(anyOf(login), signal)
    const refusal = await reader.until(
      'the menus after the login',
      seen => {
        if (this.#isIn(seen)) return ''
        const said = wordsOf(seen).filter(text => !before.includes(text))
        return seen.field(anyOf(password)) && said.length > 0 ? said.join(' ') : undefined
      },
      signal,
    )
    this.#entering = false
    if (refusal === '') return { verdict: 'accepted' }
    const why = `the web UI refused the login of ${this.#target.web.username}: ${refusal}`
    // A peer whose sessions are all in use refuses the right password too.
    return { verdict: /session/i.test(refusal) ? 'undecided' : 'rejected', why }
  }

  #isIn(seen: Seen): boolean {
    return seen.shows(anyOf(this.#words.system)) && !seen.field(anyOf(this.#words.password))
  }
}

/** Whether the latest page that was requested from now on has been served. Until then, the old page is visible. */
function watchLoad(page: Page): { succeeded(): boolean } & Disposable {
  // A saved check has only the last look at each page.
  let isServed = isReplaying()
  const onResponse = (response: Response): void => {
    if (response.request().isNavigationRequest() && response.frame() === page.mainFrame()) isServed = response.ok()
  }
  page.on('response', onResponse)
  return { succeeded: () => isServed, [Symbol.dispose]: () => void page.off('response', onResponse) }
}

function notUnderstood(menus: string[], seen: Seen): Unreadable {
  return new Unreadable(
    `Haywire does not understand ${menus.join(' > ')}, which is ${seen.headline()}. ` +
      'If its labels differ from the documented ones, set them under `labels`.',
  )
}
