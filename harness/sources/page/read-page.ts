// Opens the page of a source in a browser, logs in if it asks for that, and returns its visible text.
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Page } from 'playwright-core'
import type { KeptBrowser } from '../../access/browser/browser.ts'
import { PageReader } from '../../access/browser/page-reader.ts'
import { pictureOf } from '../../access/browser/picture.ts'
import { readSecret } from '../../access/secrets.ts'
import type { Seen } from '../../access/browser/page-query.ts'
import { dropped, NoPage, Tab } from '../../access/browser/tab.ts'
import { AccessError } from '../../access.ts'
import { messageOf } from '../../text/error-text.ts'
import type { Source } from '../keys.ts'
import { failedBy, readLimitS, type Output } from '../output.ts'
import { filledIn, type Place } from '../placeholders.ts'
import { loginComplaint, noTrial, passwordTrial, type PasswordTrial } from '../../access/password-trial.ts'
import { PageRequests } from './page-requests.ts'
import { displayedOn } from './page-text.ts'
import { GuiLogin, type LoginAnswer, type LoginTurn } from '../../access/browser/gui-login.ts'
import { take, sendingStepOf, isPossible } from './page-steps.ts'
import { idle, settled, happens, isLoading } from './page-waits.ts'
import { timeoutOf } from '../../source.ts'
import { aborted, either } from '../../time/deadline.ts'
import { relayOf } from '../../kubernetes/clients/relay.ts'
import { startBrowserProxy } from '../../kubernetes/clients/browser-proxy.ts'
import type { PodTarget } from '../../target/target.ts'
import { hasWords } from '../../text/words.ts'

/** The default export of a source's `module`. */
type PageFunction = (page: Page, about: { node?: string; primary?: string }) => unknown

const stepLimitS = 8

/** Another page with the same login. */
interface Visit {
  source: Source
  url: string
  isAction?: boolean | undefined
}

/** One tab that keeps its login from one read to the next. */
export class PageSession {
  readonly #tab: Tab
  #source: Source
  #url: string
  readonly #folder: string
  readonly #login = new GuiLogin({ trial: signal => this.#trial(signal) })
  /** the text of the page that asked for the login */
  #loginPage: string | undefined
  /** the paths of requests that the page keeps open, to be told of changes */
  readonly #keptOpen = new Set<string>()
  #hasLoaded = false
  #queue: Promise<unknown> = Promise.resolve()

  /** `folder` is where a relative `module` is. With `pods`, the page is loaded from their client pod. */
  constructor(
    source: Source,
    browser: KeptBrowser,
    { url, folder, pods }: { url: string; folder: string; pods?: PodTarget },
  ) {
    const { login } = source
    const httpCredentials = login && {
      username: login.user,
      password: readSecret(login.password),
      origin: new URL(url).origin,
    }
    this.#tab = new Tab(
      browser,
      httpCredentials && { httpCredentials },
      pods && (() => startBrowserProxy(relayOf(pods))),
    )
    this.#url = url
    this.#source = source
    this.#folder = folder
  }

  read(place: Place, signal: AbortSignal, visit: Visit = { source: this.#source, url: this.#url }): Promise<Output> {
    return this.#queued(async () => {
      signal.throwIfAborted()
      this.#source = visit.source
      this.#url = visit.url
      // An action gets no second try, and an open connection may lead to a former primary.
      if (visit.isAction) await this.#tab.close()
      using own = either(signal)
      return await Promise.race([this.#readIfAllowed(place, signal), aborted(own.signal)])
    })
  }

  #queued<T>(work: () => Promise<T>): Promise<T> {
    const turn = this.#queue.then(work)
    this.#queue = turn.catch(() => undefined)
    return turn
  }

  get #stepLimitMs(): number {
    return timeoutOf(this.#source) ?? stepLimitS * 1000
  }

  async #readIfAllowed(place: Place, signal: AbortSignal): Promise<Output> {
    const answer = await this.#login.attempt(turn => this.#readInTurn(place, turn, signal), signal)
    if (answer.verdict === 'barred')
      return { text: '', failure: `is not read, because its login was rejected (${answer.why})`, unanswered: true }
    return answer.verdict === 'unanswered' ? { text: '', failure: answer.why, unanswered: true } : answer.output
  }

  /** The whole read counts as the login, because any request may carry the password. */
  async #readInTurn(place: Place, turn: LoginTurn, signal: AbortSignal): Promise<LoginAnswer & { output: Output }> {
    let hasSent = false
    const onSent = (): void => {
      hasSent = true
      turn.sent()
    }
    try {
      const output = await this.#tab.attempt(() => this.#read(place, onSent, signal), signal)
      if (turn.isFirst && hasSent && (await this.#wasRejected(output, place, signal)))
        return {
          verdict: 'rejected',
          why: `at ${this.#url}`,
          output: { ...output, failure: 'rejected the login', timedOut: false, unanswered: true },
        }
      return hasSent || !this.#source.loginSteps
        ? { verdict: 'accepted', output }
        : { verdict: 'undecided', why: 'no login was sent', output }
    } catch (error) {
      if (!(error instanceof NoPage)) throw error
      const why = error.message
      const output = { text: '', failure: `did not load (${why})`, timedOut: why === 'timeout', ...failedBy(why) }
      return { verdict: /^http 401$|AUTH_CREDENTIALS/.test(why) ? 'rejected' : 'undecided', why, output }
    }
  }

  /** Closes the tab, which may refresh itself. Its cookies are kept for the next read. */
  close(): Promise<void> {
    return this.#queued(() => this.#tab.close())
  }

  async #trial(signal: AbortSignal): Promise<PasswordTrial> {
    const { login, loginSteps = [] } = this.#source
    const typed = [
      ...(login ? [login.user, { secret: login.password }] : []),
      ...loginSteps.flatMap(step => ('fill' in step ? step.with : [])),
    ]
    if (typed.length === 0) return noTrial
    const user = typed.filter(value => typeof value === 'string').join(' ')
    const password = typed.flatMap(value => (typeof value === 'string' ? [] : readSecret(value.secret))).join(' ')
    return passwordTrial({ account: `web ${user}`, place: this.#url, password }, signal)
  }

  /** An error page may have no form. So if the page is not as expected, a new tab shows whether there is a session. */
  async #wasRejected({ text, failure }: Output, place: Place, signal: AbortSignal): Promise<boolean> {
    const isExpected = this.#source.expect?.every(words => hasWords(text, filledIn(words, place))) ?? true
    if (failure === undefined && isExpected && !loginComplaint.test(text)) return false
    const isOut = await this.#tab.attempt(async () => {
      await using page = await (await this.#tab.page()).context().newPage()
      await page.goto(this.#url, { signal, timeout: readLimitS * 1000 })
      await idle(page)
      const reader = new PageReader(page, { within: `${stepLimitS}s` })
      await this.#formOrContent(reader, place, signal)
      return await this.#asksForLogin(reader, signal)
    }, signal)
    if (!isOut) await this.#tab.keepCookies()
    return isOut
  }

  async #read(place: Place, onSent: () => void, signal: AbortSignal): Promise<Output> {
    const page = await this.#tab.page()
    const reader = new PageReader(page, { within: `${this.#stepLimitMs}ms` })
    using requests = new PageRequests(page, this.#source.acceptStatus)
    const url = this.#url
    const open = async (): Promise<void> => {
      await this.#tab.goTo(page, url, signal, timeoutOf(this.#source) ?? readLimitS * 1000).catch((error: unknown) => {
        const { acceptStatus = [] } = this.#source
        if (!(error instanceof NoPage && acceptStatus.some(status => error.message === `http ${status}`))) throw error
      })
      await idle(page)
    }
    await open().catch(async (error: unknown) => {
      // Some products, such as Adminer, send their login form with an error status.
      const isDenied = error instanceof NoPage && /^http 40[13]$/.test(error.message)
      if (!isDenied || !(await this.#asksForLogin(reader, signal))) throw error
    })
    const { returned, failure, timedOut } = await (async () => {
      if (this.#source.loginSteps) await this.#formOrContent(reader, place, signal)
      if (await this.#logIn(page, reader, place, onSent, signal))
        await (page.url().startsWith(url) ? idle(page) : open())
      for (const step of this.#source.steps ?? []) await take(step, reader, place, signal)
      return { returned: await this.#callModule(page, place), failure: undefined, timedOut: false }
    })().catch((error: unknown) => {
      if (error instanceof AccessError || signal.aborted || page.isClosed() || dropped(error)) throw error
      const timedOut = error instanceof Error && error.name === 'TimeoutError'
      return { returned: undefined, failure: `failed (${messageOf(error).split('\n')[0]})`, timedOut }
    })
    if (failure === undefined) await this.#data(reader, requests, signal)
    const seen = await settled(reader, signal)
    const shown = await displayedOn(page, seen)
    const problem = failure ?? (await requests.brokenFrame())
    requests.throwIfDropped()
    return {
      ...(typeof returned === 'string' ? { text: returned } : shown),
      // A module may check the page itself.
      loginPage: this.#source.module === undefined ? (shown.loginPage ?? this.#loginPage) : undefined,
      incomplete: isLoading(seen) ? `was still loading after ${this.#stepLimitMs / 1000} s` : requests.missingData,
      ...(requests.hasServerError && !isLoading(seen) && { serverError: true }),
      ...(problem !== undefined && { failure: problem, timedOut, unanswered: true }),
      picture: () => pictureOf(page),
    }
  }

  /** Waits out a splash screen. A session that has been read before is likely to need no form. */
  async #formOrContent(reader: PageReader, place: Place, signal: AbortSignal): Promise<void> {
    const { loginSteps = [], steps = [], expect = [] } = this.#source
    const signs = [loginSteps[0], steps[0], ...expect.map(words => ({ waitFor: filledIn(words, place) }))]
    const isReady = (seen: Seen): boolean =>
      signs.some(step => step && isPossible(step, seen)) || (this.#hasLoaded && !isLoading(seen))
    await happens(reader.until('the login form or the content', seen => isReady(seen) || undefined, signal))
    this.#hasLoaded = true
  }

  /** Waits for what the page is still fetching. */
  async #data(reader: PageReader, requests: PageRequests, signal: AbortSignal): Promise<void> {
    const hasArrived = (seen: Seen): boolean =>
      !isLoading(seen) && requests.pending.every(path => this.#keptOpen.has(path))
    if (await happens(reader.until('the data', seen => hasArrived(seen) || undefined, signal))) return
    for (const path of requests.pending) this.#keptOpen.add(path)
  }

  /** False if the page did not ask for a login. */
  async #logIn(
    page: Page,
    reader: PageReader,
    place: Place,
    onSent: () => void,
    signal: AbortSignal,
  ): Promise<boolean> {
    const { loginSteps = [] } = this.#source
    const lastField = loginSteps.findLast(step => 'fill' in step)
    const sending = sendingStepOf(loginSteps)
    if (!lastField || !(await this.#asksForLogin(reader, signal))) return false
    this.#loginPage = (await displayedOn(page, await reader.look(signal))).text
    for (const step of loginSteps) {
      await take(step, reader, place, signal)
      // Counted at once, because a later step, such as a `waitFor`, fails after a rejection.
      if (step === sending) onSent()
    }
    await reader.until('the login form is gone', seen => (isPossible(lastField, seen) ? undefined : true), signal)
    await this.#tab.keepCookies()
    return true
  }

  async #asksForLogin(reader: PageReader, signal: AbortSignal): Promise<boolean> {
    const [first] = this.#source.loginSteps ?? []
    return first !== undefined && isPossible(first, await settled(reader, signal))
  }

  async #callModule(page: Page, { node, primary }: Place): Promise<unknown> {
    const { module } = this.#source
    if (module === undefined) return undefined
    const url = pathToFileURL(resolve(this.#folder, module)).href
    const { default: read } = (await import(/* @vite-ignore */ url)) as { default?: unknown }
    if (typeof read !== 'function') throw new Error(`the default export of ${module} is not a function`)
    page.setDefaultTimeout(this.#stepLimitMs)
    return (read as PageFunction)(page, { ...(node && { node: node.name }), ...(primary && { primary: primary.name }) })
  }
}
