// Drives SSM's web application in a browser, as an administrator would at the VIP.
import type { Page, Request } from 'playwright-core'
import type { KeptBrowser } from '../../../access/browser/browser.ts'
import { PageReader } from '../../../access/browser/page-reader.ts'
import type { Seen, TextPattern } from '../../../access/browser/page-query.ts'
import { NoPage, pageLimitMs, Tab, type Cookies } from '../../../access/browser/tab.ts'
import { eventually, NotObserved } from '../../../time/eventually.ts'
import { limited } from '../../../time/deadline.ts'
import { guiRoute, type SsmTarget } from '../target.ts'
import { AccountsPage, type Account } from './pages/accounts.ts'
import { highAvailability, readHaPage, type HaPage, type ShownPage } from './pages/high-availability.ts'
import { networkInterface, readNetworkPage, type NetworkPage } from './pages/network.ts'
import { anyOf, labelled, wordingFor, words, type SsmWord, type SsmWording } from '../labels.ts'
import { isWorkspace, readWorkspace, type WorkspacePage } from './pages/workspace.ts'
import { logInWithin, SsmLogin } from './login.ts'
import type { Access } from '../../../access.ts'
import { displayOf } from '../../../access/browser/display/display.ts'
import { wordsOf } from '../../../access/browser/secrets-on-page.ts'
import { shownOutputOf } from '../../../sources/page/whole-page.ts'
import { layoutOnTape } from '../../../sources/page/taped-page.ts'
import { Unreadable } from '../../../unreadable.ts'
import type { Origin } from '../../shared/facts/read-facts.ts'
import { haPageFrom } from '../facts/ha-page.ts'
import { among, tokensOf } from '../parse/wording.ts'
import type { Route } from '../../../access/browser/browser-proxy.ts'

/** What to click from the workspace to reach a window: a tile, then tabs. Windows have no URLs. */
export type Way = readonly TextPattern[]

type HaWindow = Awaited<ReturnType<Origin<ShownPage>['ask']>>

/** The documented start page (Cisco, LIC225306), used if the target's URL has no path. */
const workspaceUrl = '/admin/#/mainview'
/** An open page counts as current this long after its last response. The application polls every few seconds. */
const freshMs = 4000

/** The time that a window may take to draw the rest, once it shows the cluster's data. */
const drawnMs = 2000

export class SsmGui {
  readonly #access: Origin<ShownPage>['access']
  /** The requests for the open window that are pending, with their start, or that have failed. */
  readonly #unanswered = new Map<Request, number | 'failed'>()
  readonly #target: SsmTarget
  readonly #tab: Tab
  readonly #browser: KeptBrowser
  readonly #words: SsmWording
  /** Whether we are logged in. */
  #isIn = false
  /** The open window, when its application last got a response, and since when it has been waiting for one. */
  #shown: { way: string; answeredAt: number; waitingSince?: number | undefined } | undefined

  readonly #login: SsmLogin
  readonly #timeoutFactor: number

  /** `access` is needed for the sources of the target file's `readings`. */
  constructor(
    target: SsmTarget,
    browser: KeptBrowser,
    timeoutFactor = 1,
    access?: Pick<Access, 'readSource'>,
    route: Route = guiRoute(target),
  ) {
    this.#access = { target, ...(access?.readSource && { readSource: access.readSource.bind(access) }) }
    this.#timeoutFactor = timeoutFactor
    this.#target = target
    this.#browser = browser
    this.#words = wordingFor(target)
    this.#tab = new Tab(browser, route)
    this.#login = new SsmLogin(target, pageLimitMs * timeoutFactor)
  }

  /** The labels of this target's pages. */
  get words(): SsmWording {
    return this.#words
  }

  /** A field that Haywire does not understand throws when it is used. */
  haPage(signal: AbortSignal): Promise<HaPage> {
    return haPageFrom({ access: this.#access, signal, ask: () => this.#openHaPage(signal) })
  }

  /**
   * A cheaper `haPage` for polling: reads the open window if the server still answers its requests. Rejects with NoPage
   * if a request has been pending for longer than the page timeout.
   */
  glanceAtHaPage(signal: AbortSignal): Promise<HaPage> {
    return haPageFrom({ access: this.#access, signal, ask: () => this.#glance(signal) })
  }

  async #glance(signal: AbortSignal): Promise<HaWindow> {
    const shown = this.#shown
    if (shown?.way !== String(highAvailability)) return this.#openHaPage(signal)
    if (shown.waitingSince !== undefined) {
      const leftMs = Math.max(0, shown.waitingSince + pageLimitMs - performance.now())
      await eventually(
        'the application gets a response',
        async () => ({ value: shown, satisfied: shown.waitingSince === undefined, observed: 'still waiting' }),
        { within: `${leftMs}ms`, signal },
      ).catch((cause: unknown) => {
        signal.throwIfAborted()
        this.#shown = undefined
        throw new NoPage('timeout', { cause })
      })
    }
    if (performance.now() - shown.answeredAt > freshMs) return this.#openHaPage(signal)
    const window = await this.#tab.attempt(async () => {
      const seen = await this.#reader(await this.#tab.page()).look(signal)
      return this.#showsCluster(seen) ? this.#haWindow(seen, signal) : undefined
    }, signal)
    return window ?? this.#openHaPage(signal)
  }

  #openHaPage(signal: AbortSignal): Promise<HaWindow> {
    const { readings, unwatched } = this.#target
    const isKnownToDiffer = Object.keys({ ...readings, ...unwatched }).some(name => name.startsWith('ha-page.'))
    return this.on(
      highAvailability,
      async (reader, signal) => {
        const called = `the window ${String(highAvailability.at(-1))}`
        const first = await reader.until(called, seen => (this.#showsCluster(seen) ? seen : undefined), signal)
        if (isKnownToDiffer || readHaPage(first, this.#words)) return this.#haWindow(first, signal)
        const since = performance.now()
        const isDrawn = (seen: Seen): boolean =>
          readHaPage(seen, this.#words) !== undefined || performance.now() - since > drawnMs
        return this.#haWindow(await reader.until(called, seen => (isDrawn(seen) ? seen : undefined), signal), signal)
      },
      signal,
    )
  }

  /** Whatever its wording, the window has its data once it shows both servers. */
  #showsCluster(seen: Seen): boolean {
    const tokens = seen.phrases.flatMap(({ text }) => tokensOf(text))
    const isShown = ({ name, addresses }: SsmTarget['nodes'][number]): boolean =>
      tokens.some(token => among(token, [name, ...Object.values(addresses)]))
    return this.#target.nodes.every(isShown) || readHaPage(seen, this.#words) !== undefined
  }

  /** The text for selectors costs a second look, so it is taken only if something needs it. */
  async #haWindow(seen: Seen, signal: AbortSignal): Promise<HaWindow> {
    const raw = { seen, wording: this.#words, servers: this.#target.nodes.map(({ name }) => name) }
    const hasSelectors = Object.keys(this.#target.readings ?? {}).some(name => name.startsWith('ha-page.'))
    const isNeeded = hasSelectors || !readHaPage(seen, this.#words)
    const output = await layoutOnTape('High Availability Status', isNeeded, async () =>
      shownOutputOf(await displayOf(await this.#tab.page(), signal)),
    )
    return { raw, output: output ?? { text: wordsOf(seen) } }
  }

  /** Logs in with a fresh session and reads the admin workspace. Rejects with NoPage if no login is required. */
  async logInAnew(signal: AbortSignal): Promise<WorkspacePage> {
    await this.#leave(signal)
    return this.#tab.attempt(async () => {
      await this.#tab.forget()
      const reader = await this.#load(signal)
      if ((await this.#loginState(reader, signal)) === 'logged in')
        throw new NoPage('the product shows its pages without a login')
      await this.#logIn(reader, signal)
      return reader.until('the workspace', seen => readWorkspace(seen, this.#words), signal)
    }, signal)
  }

  /** Whether an unknown user gets past the login page. */
  async letsStrangersIn(signal: AbortSignal): Promise<boolean> {
    await this.#leave(signal)
    return this.#tab.attempt(async () => {
      await this.#tab.forget()
      const reader = await this.#load(signal)
      await reader.fill(this.#label('username'), 'haywire-nobody', signal)
      await reader.fill(this.#label('password'), 'haywire', signal)
      await reader.send(this.#label('logIn'), signal, { answeredWithin: logInWithin })
      const state = await this.#loginState(reader, signal)
      await this.#tab.forget()
      return state === 'logged in'
    }, signal)
  }

  /** Logs in and out again, and returns the ended session's cookies. */
  async logInAndOut(signal: AbortSignal): Promise<Cookies> {
    await this.#leave(signal)
    return this.#tab.attempt(async () => {
      await this.#tab.forget()
      const reader = await this.#load(signal)
      await this.#logIn(reader, signal)
      const cookies = await this.#tab.keepCookies()
      await reader.press(this.#label('logOut'), signal)
      await reader.until('the login page', seen => seen.field(this.#label('password')), signal)
      this.#isIn = false
      await this.#tab.forget()
      return cookies
    }, signal)
  }

  /** Whether a browser with these cookies is asked to log in. */
  async asksToLogIn(cookies: Cookies, signal: AbortSignal): Promise<boolean> {
    await this.#leave(signal)
    return this.#tab.attempt(async () => {
      await this.#tab.forget(cookies)
      const state = await this.#loginState(await this.#load(signal), signal)
      await this.#tab.forget()
      return state === 'logged out'
    }, signal)
  }

  workspace(signal: AbortSignal): Promise<WorkspacePage> {
    return this.read([], readWorkspace, signal)
  }

  network(signal: AbortSignal): Promise<NetworkPage> {
    return this.read(networkInterface, readNetworkPage, signal)
  }

  /** Finds the account with exactly this name through the page's search; undefined if it is not listed. */
  findAccount(name: string, signal: AbortSignal): Promise<Account | undefined> {
    return this.#accounts([], (page, signal) => page.find(name, signal), signal)
  }

  /** The names of the accounts that start with this prefix. */
  accountsCalled(prefix: string, signal: AbortSignal): Promise<string[]> {
    return this.#accounts(
      [],
      async (page, signal) =>
        (await page.search(prefix, signal)).flatMap(({ name }) => (name.startsWith(prefix) ? [name] : [])),
      signal,
    )
  }

  /** Requests an account and approves it. Rejects with NoPage if the product refuses. */
  async createAccount(account: { name: string; virtualAccount: string }, signal: AbortSignal): Promise<void> {
    const { newAccount, accountRequests } = words
    await withContext(
      'the New Account form',
      this.#accounts([newAccount.is], (page, signal) => page.request(account, signal), signal),
    )
    await withContext(
      'the approval menu',
      this.#accounts([accountRequests.is], (page, signal) => page.approve(account.name, signal), signal),
    )
  }

  /** Rejects with NoPage if the product refuses. */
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
   * Opens a window of the workspace and acts in it. Reloads the application first, because an open page keeps showing
   * data from a server that is gone. Rejects with NoPage if the product refuses, and with `Unreadable` if the window
   * has loaded but does not show what `act` waits for.
   */
  on<T>(way: Way, act: (reader: PageReader, signal: AbortSignal) => Promise<T>, signal: AbortSignal): Promise<T> {
    this.#shown = undefined
    return this.#tab.attempt(async () => {
      const reader = await this.#load(signal)
      if ((await this.#loginState(reader, signal)) === 'logged out') {
        await this.#logIn(reader, signal)
        await this.#tab.keepCookies()
      }
      this.#unanswered.clear()
      for (const words of way) await reader.press(labelled(words, this.#words), signal)
      const done = await act(reader, signal).catch(async (error: unknown) => {
        if (error instanceof NotObserved && error.blind instanceof Unreadable) throw error.blind
        if (!(error instanceof NotObserved) || !(await this.#hasLoaded(reader, signal))) throw error
        const [awaited] = error.message.split('\n')
        throw new Unreadable(`the page has loaded, but Haywire does not understand it (${awaited})`, { cause: error })
      })
      this.#shown = { way: String(way), answeredAt: performance.now() }
      return done
    }, signal)
  }

  /** Every request has succeeded, and the page shows neither an error nor the login form. */
  async #hasLoaded(reader: PageReader, signal: AbortSignal): Promise<boolean> {
    // The application refreshes itself, so a request may just have begun.
    const isOverdue = (since: number | 'failed'): boolean => since === 'failed' || performance.now() - since > drawnMs
    if ([...this.#unanswered.values()].some(isOverdue)) return false
    const seen = await reader.look(signal)
    return seen.phrases.length > 0 && seen.told('alert').length === 0 && !seen.field(this.#label('password'))
  }

  /** Opens a window and waits until `find` returns a value. */
  read<T>(way: Way, find: (seen: Seen, words: SsmWording) => T | undefined, signal: AbortSignal): Promise<T> {
    return this.on(
      way,
      (reader, signal) =>
        reader.until(`the window ${String(way.at(-1) ?? 'of the workspace')}`, seen => find(seen, this.#words), signal),
      signal,
    )
  }

  /** Ends the session and closes its pages. The browser stays open. */
  async close(): Promise<void> {
    await this.#leave()
    await this.#tab.close()
  }

  readonly #farewell = (): Promise<void> => this.#leave()

  /** Logs out, if the product answers and offers a way to. */
  async #leave(signal?: AbortSignal): Promise<void> {
    if (!this.#isIn) return
    this.#isIn = false
    this.#browser.farewells.delete(this.#farewell)
    using limit = limited(pageLimitMs * 3 * this.#timeoutFactor, signal)
    const leaving = this.#tab.attempt(async () => {
      const reader = await this.#load(limit.signal)
      if ((await this.#loginState(reader, limit.signal)) === 'logged in')
        await reader.press(this.#label('logOut'), limit.signal)
    }, limit.signal)
    await this.#browser.noteLogout(this.#target.gui.url, leaving)
  }

  async #load(signal: AbortSignal): Promise<PageReader> {
    const page = await this.#tab.page()
    const url = new URL(this.#target.gui.url)
    const start = url.pathname === '/' ? new URL(workspaceUrl, url) : url
    await this.#tab.goTo(page, start.href, signal, pageLimitMs * this.#timeoutFactor)
    return this.#reader(page)
  }

  #reader(page: Page): PageReader {
    const asks = (request: Request): boolean => ['xhr', 'fetch'].includes(request.resourceType())
    for (const event of ['request', 'response', 'requestfailed'] as const) page.removeAllListeners(event)
    page.on('request', request => {
      if (asks(request) || request.isNavigationRequest()) this.#unanswered.set(request, performance.now())
      if (this.#shown && asks(request)) this.#shown.waitingSince ??= performance.now()
    })
    page.on('response', response => {
      this.#login.noteResponse(response)
      if (this.#unanswered.delete(response.request()) && response.status() >= 400)
        this.#unanswered.set(response.request(), 'failed')
      if (!this.#shown || !asks(response.request())) return
      this.#shown.waitingSince = undefined
      if (response.ok()) this.#shown.answeredAt = performance.now()
    })
    page.on('requestfailed', request => {
      if (this.#unanswered.has(request)) this.#unanswered.set(request, 'failed')
      if (this.#shown && asks(request)) this.#shown.waitingSince = undefined
    })
    return new PageReader(page, { within: `${pageLimitMs * this.#timeoutFactor}ms` })
  }

  async #logIn(reader: PageReader, signal: AbortSignal): Promise<void> {
    await this.#login.logIn(reader, signal)
    this.#isIn = true
    this.#browser.farewells.add(this.#farewell)
  }

  #loginState(reader: PageReader, signal: AbortSignal): Promise<'logged out' | 'logged in'> {
    return reader.until(
      'the login page or the workspace',
      seen =>
        seen.field(this.#label('password')) ? 'logged out' : isWorkspace(seen, this.#words) ? 'logged in' : undefined,
      signal,
    )
  }

  #label(word: SsmWord): TextPattern {
    return anyOf(this.#words[word])
  }
}

/** Adds the action's name to a NoPage error. */
async function withContext<T>(what: string, done: Promise<T>): Promise<T> {
  return done.catch((error: unknown) => {
    throw error instanceof NoPage ? new NoPage(`${what}: ${error.message}`, { cause: error }) : error
  })
}
