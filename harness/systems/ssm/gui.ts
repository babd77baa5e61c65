// The product's web application in a browser, as its administrator sees it at the VIP; whoever serves it at that moment.
import type { Page, Request } from 'playwright-core'
import type { KeptBrowser } from '../../access/browser.ts'
import { PageReader } from '../../access/page-reader.ts'
import { readSecret } from '../../access/secrets.ts'
import type { Seen, TextPattern } from '../../access/seen.ts'
import { NoPage, pageLimitMs, Tab, type Cookies } from '../../access/tab.ts'
import { eventually, NotObserved } from '../../time/eventually.ts'
import { limited } from '../../time/deadline.ts'
import type { SsmTarget } from './target.ts'
import { AccountsPage, type Account } from './pages/accounts.ts'
import { highAvailability, readHaPage, type HaPage } from './pages/high-availability.ts'
import { networkInterface, readNetworkPage, type NetworkPage } from './pages/network.ts'
import { anyOf, labelled, wordingFor, words, type SsmWord, type SsmWording } from './words.ts'
import { isWorkspace, readWorkspace, type WorkspacePage } from './pages/workspace.ts'

/** What is pressed one after the other, from the workspace on: a tile, then tabs. Windows have no addresses. */
export type Way = readonly TextPattern[]

/** Where the documents open it (Cisco, lic225306), for a target that names the server alone. */
const workspaceUrl = '/admin/#/mainview'

/** Passwords are slow to check on purpose, and a busy server checks them one after the other. */
const logInWithin = '10s'
/** What a page shows is of now while its application still gets answers, in ms: it asks every few seconds. */
const freshMs = 4000

export class SsmGui {
  readonly #target: SsmTarget
  readonly #tab: Tab
  readonly #browser: KeptBrowser
  readonly #words: SsmWording
  /** whether the product knows us */
  #isIn = false
  /** the way to what is shown; when the application last had an answer, and since when it waits for one */
  #shown: { way: string; answeredAt: number; waitingSince?: number | undefined } | undefined

  /** A wrong password is never sent again: the product may lock the account. */
  #refused: string | undefined
  /** log-ins in a row after which the page asked for the password again, without a word */
  #unexplained = 0
  /** of the answer to what was sent last */
  #sentStatus = 0

  readonly #timeoutFactor: number

  /** `patience`: how many times as long as a person its pages are waited for. */
  constructor(target: SsmTarget, browser: KeptBrowser, timeoutFactor = 1) {
    this.#timeoutFactor = timeoutFactor
    this.#target = target
    this.#browser = browser
    this.#words = wordingFor(target)
    this.#tab = new Tab(browser)
  }

  haPage(signal: AbortSignal): Promise<HaPage> {
    return this.read(highAvailability, readHaPage, signal)
  }

  /**
   * The same for little work, again and again: read where it is still shown, if the server still answers the application
   * there. One that waits for longer than a person does has no page.
   */
  async glanceAtHaPage(signal: AbortSignal): Promise<HaPage> {
    const shown = this.#shown
    if (shown?.way !== String(highAvailability)) return this.haPage(signal)
    if (shown.waitingSince !== undefined) {
      const leftMs = Math.max(0, shown.waitingSince + pageLimitMs - performance.now())
      await eventually(
        'the application has its answer',
        async () => ({ value: shown, satisfied: shown.waitingSince === undefined, observed: 'it waits' }),
        { within: `${leftMs}ms`, signal },
      ).catch((cause: unknown) => {
        signal.throwIfAborted()
        this.#shown = undefined
        throw new NoPage('timeout', { cause })
      })
    }
    if (performance.now() - shown.answeredAt > freshMs) return this.haPage(signal)
    const page = await this.#tab.attempt(
      async () => readHaPage(await this.#reader(await this.#tab.page()).look(signal), this.#words),
      signal,
    )
    return page ?? this.haPage(signal)
  }

  /**
   * As somebody who was never there: by the log-in page, to the admin workspace. Rejects with NoPage when nobody asks
   * who it is.
   */
  async logInAnew(signal: AbortSignal): Promise<WorkspacePage> {
    await this.#leave(signal)
    return this.#tab.attempt(async () => {
      await this.#tab.forget()
      const reader = await this.#load(signal)
      if ((await this.#atEndpoint(reader, signal)) === 'open')
        throw new NoPage('the product shows its pages to somebody who has not logged in')
      await this.#logIn(reader, signal)
      return reader.until('the workspace', seen => readWorkspace(seen, this.#words), signal)
    }, signal)
  }

  /** Whether somebody whom nobody knows gets past the log-in page. */
  async letsStrangersIn(signal: AbortSignal): Promise<boolean> {
    await this.#leave(signal)
    return this.#tab.attempt(async () => {
      await this.#tab.forget()
      const reader = await this.#load(signal)
      await reader.fill(this.#label('username'), 'haywire-nobody', signal)
      await reader.fill(this.#label('password'), 'haywire', signal)
      await reader.send(this.#label('logIn'), signal, { answeredWithin: logInWithin })
      const endpoint = await this.#atEndpoint(reader, signal)
      await this.#tab.forget()
      return endpoint === 'open'
    }, signal)
  }

  /** What is left of a person who logs in and out again: cookies that are good for nothing. */
  async logInAndOut(signal: AbortSignal): Promise<Cookies> {
    await this.#leave(signal)
    return this.#tab.attempt(async () => {
      await this.#tab.forget()
      const reader = await this.#load(signal)
      await this.#logIn(reader, signal)
      const cookies = await this.#tab.keepCookies()
      await reader.press(this.#label('logOut'), signal)
      await reader.until('the log-in', seen => seen.field(this.#label('password')), signal)
      this.#isIn = false
      await this.#tab.forget()
      return cookies
    }, signal)
  }

  /** Whether the product asks whoever comes with these cookies to log in. */
  async asksToLogIn(cookies: Cookies, signal: AbortSignal): Promise<boolean> {
    await this.#leave(signal)
    return this.#tab.attempt(async () => {
      await this.#tab.forget(cookies)
      const endpoint = await this.#atEndpoint(await this.#load(signal), signal)
      await this.#tab.forget()
      return endpoint === 'closed'
    }, signal)
  }

  workspace(signal: AbortSignal): Promise<WorkspacePage> {
    return this.read([], readWorkspace, signal)
  }

  network(signal: AbortSignal): Promise<NetworkPage> {
    return this.read(networkInterface, readNetworkPage, signal)
  }

  /** The account of exactly that name, found by the page's own search; undefined when it is not listed. */
  findAccount(name: string, signal: AbortSignal): Promise<Account | undefined> {
    return this.#accounts([], (page, signal) => page.find(name, signal), signal)
  }

  /** Names of the accounts that begin so. */
  accountsCalled(prefix: string, signal: AbortSignal): Promise<string[]> {
    return this.#accounts(
      [],
      async (page, signal) =>
        (await page.search(prefix, signal)).flatMap(({ name }) => (name.startsWith(prefix) ? [name] : [])),
      signal,
    )
  }

  /** Asks for an account and approves it. Rejects with NoPage when the product says no. */
  async createAccount(account: { name: string; virtualAccount: string }, signal: AbortSignal): Promise<void> {
    const { newAccount, accountRequests } = words
    await told(
      'the form of a new account',
      this.#accounts([newAccount.is], (page, signal) => page.request(account, signal), signal),
    )
    await told(
      'the menu that approves it',
      this.#accounts([accountRequests.is], (page, signal) => page.approve(account.name, signal), signal),
    )
  }

  /** Rejects with NoPage when the product says no. */
  deleteAccount(name: string, signal: AbortSignal): Promise<void> {
    return this.#accounts([], (page, signal) => page.remove(name, signal), signal)
  }

  #accounts<T>(
    way: Way,
    act: (page: AccountsPage, signal: AbortSignal) => Promise<T>,
    signal: AbortSignal,
  ): Promise<T> {
    return this.on(
      [words.accounts.is, ...way],
      (reader, signal) => act(new AccountsPage(reader, this.#words), signal),
      signal,
    )
  }

  /**
   * Reads a window of the workspace, or does something in it as a person does. The application is loaded anew for it:
   * one that is open goes on showing what a server said that is gone. Rejects with NoPage when the product says no.
   */
  on<T>(way: Way, act: (reader: PageReader, signal: AbortSignal) => Promise<T>, signal: AbortSignal): Promise<T> {
    this.#shown = undefined
    return this.#tab.attempt(async () => {
      const reader = await this.#load(signal)
      if ((await this.#atEndpoint(reader, signal)) === 'closed') {
        await this.#logIn(reader, signal)
        await this.#tab.keepCookies()
      }
      for (const words of way) await reader.press(labelled(words, this.#words), signal)
      const done = await act(reader, signal)
      this.#shown = { way: String(way), answeredAt: performance.now() }
      return done
    }, signal)
  }

  /** Waits until a window of the workspace shows that, and returns it. */
  read<T>(way: Way, find: (seen: Seen, words: SsmWording) => T | undefined, signal: AbortSignal): Promise<T> {
    return this.on(
      way,
      (reader, signal) =>
        reader.until(`the window ${String(way.at(-1) ?? 'of the workspace')}`, seen => find(seen, this.#words), signal),
      signal,
    )
  }

  /** Its session and its pages; the browser is its owner's. */
  async close(): Promise<void> {
    await this.#leave()
    await this.#tab.close()
  }

  readonly #farewell = (): Promise<void> => this.#leave()

  /** Gives the session back, where the product answers and shows how. */
  async #leave(signal?: AbortSignal): Promise<void> {
    if (!this.#isIn) return
    this.#isIn = false
    this.#browser.farewells.delete(this.#farewell)
    using limit = limited(pageLimitMs * 3 * this.#timeoutFactor, signal)
    await this.#tab
      .attempt(async () => {
        const reader = await this.#load(limit.signal)
        if ((await this.#atEndpoint(reader, limit.signal)) === 'open')
          await reader.press(this.#label('logOut'), limit.signal)
      }, limit.signal)
      .catch(() => undefined)
  }

  async #load(signal: AbortSignal): Promise<PageReader> {
    const page = await this.#tab.page()
    const url = new URL(this.#target.gui.url)
    await this.#tab.goTo(page, url.pathname === '/' ? new URL(workspaceUrl, url).href : url.href, signal)
    return this.#reader(page)
  }

  #reader(page: Page): PageReader {
    const asks = (request: Request): boolean => ['xhr', 'fetch'].includes(request.resourceType())
    for (const event of ['request', 'response', 'requestfailed'] as const) page.removeAllListeners(event)
    page.on('request', request => {
      if (this.#shown && asks(request)) this.#shown.waitingSince ??= performance.now()
    })
    page.on('response', response => {
      if (response.request().method() === 'POST') this.#sentStatus = response.status()
      if (!this.#shown || !asks(response.request())) return
      this.#shown.waitingSince = undefined
      if (response.ok()) this.#shown.answeredAt = performance.now()
    })
    page.on('requestfailed', request => {
      if (this.#shown && asks(request)) this.#shown.waitingSince = undefined
    })
    return new PageReader(page, { within: `${pageLimitMs * this.#timeoutFactor}ms` })
  }

  async #logIn(reader: PageReader, signal: AbortSignal): Promise<void> {
    if (this.#refused !== undefined) throw new NoPage(this.#refused)
    using limit = limited(pageLimitMs * 3 * this.#timeoutFactor, signal)
    const { gui } = this.#target
    await reader.fill(this.#label('username'), gui.username, limit.signal)
    await reader.fill(this.#label('password'), readSecret(gui.password), limit.signal)
    await reader.send(this.#label('logIn'), limit.signal, { answeredWithin: logInWithin })
    // A page of a server that could not answer (5xx) says nothing of the password.
    const complaintIn = (seen: Seen): string =>
      this.#sentStatus < 500 && seen.field(this.#label('password')) ? seen.told('alert').join(' ') : ''
    try {
      const complaint = await reader.until(
        'the workspace after the log-in',
        seen => (isWorkspace(seen, this.#words) ? '' : complaintIn(seen) || undefined),
        limit.signal,
      )
      if (complaint !== '') this.#refuse(complaint)
    } catch (error) {
      // On a busy host either limit may be the first.
      const isLate = error instanceof NotObserved || limit.expired
      using deadline = limited(pageLimitMs * this.#timeoutFactor, signal)
      const seen = isLate ? await reader.look(deadline.signal).catch(() => undefined) : undefined
      if (!seen?.field(this.#label('password')) || this.#sentStatus >= 500) throw error
      // A server that went away right then leaves the same page: only the second time is it the password.
      this.#unexplained += 1
      if (this.#unexplained > 1) this.#refuse('it asks for the password again')
      throw error
    }
    this.#unexplained = 0
    this.#isIn = true
    this.#browser.farewells.add(this.#farewell)
  }

  /** Whether it asks who we are. */
  #atEndpoint(reader: PageReader, signal: AbortSignal): Promise<'closed' | 'open'> {
    return reader.until(
      'the log-in, or the workspace behind it',
      seen => (seen.field(this.#label('password')) ? 'closed' : isWorkspace(seen, this.#words) ? 'open' : undefined),
      signal,
    )
  }

  #label(word: SsmWord): TextPattern {
    return anyOf(this.#words[word])
  }

  #refuse(why: string): never {
    this.#refused = `the product refuses the log-in of ${this.#target.gui.username}: ${why}`
    throw new NoPage(this.#refused)
  }
}

/** A page that did not come, with what was being done on it. */
async function told<T>(what: string, done: Promise<T>): Promise<T> {
  return done.catch((error: unknown) => {
    throw error instanceof NoPage ? new NoPage(`${what}: ${error.message}`, { cause: error }) : error
  })
}
