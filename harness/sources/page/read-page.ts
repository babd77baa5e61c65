// Reads the pages of one server in one tab, which logs in once and logs out when the browser closes.
import type { Page } from 'playwright-core'
import { AccessError } from '../../access.ts'
import type { KeptBrowser } from '../../access/browser/browser.ts'
import { Dialogs } from '../../access/browser/dialogs.ts'
import { GuiLogin, type LoginAnswer, type LoginTurn } from '../../access/browser/gui-login.ts'
import { logOut, logoutLimitMs } from '../../access/browser/logout.ts'
import { PageReader } from '../../access/browser/page-reader.ts'
import { pictureOf } from '../../access/browser/picture.ts'
import { NoPage, Tab } from '../../access/browser/tab.ts'
import { noTrial, passwordTrial, type PasswordTrial } from '../../access/password-trial.ts'
import { readSecret } from '../../access/secrets.ts'
import type { Trust } from '../../access/http/trust.ts'
import { relayOf } from '../../kubernetes/clients/relay.ts'
import type { PodTarget } from '../../target/target.ts'
import { loginComplaint, logoutWords } from '../../text/word-lists.ts'
import { hasWords } from '../../text/words.ts'
import { aborted, either, limited } from '../../time/deadline.ts'
import type { Source } from '../keys.ts'
import { failedBy, type Output } from '../output.ts'
import { filledIn, type Place } from '../placeholders.ts'
import { take } from './page-steps.ts'
import { actsByLoading, PageVisit, type Shared, type Visit } from './page-visit.ts'

/** How long an aborted read may keep the tab: a login is finished, and a user's module may ignore the abort. */
const windDownMs = 5000

export class PageSession {
  readonly #browser: KeptBrowser
  readonly #tab: Tab
  readonly #shared: Shared
  readonly #login = new GuiLogin({ trial: signal => this.#trial(signal) })
  readonly #ended = new AbortController()
  #visit: Visit
  /** where to log out, once a login has been sent */
  #home: { visit: Visit; place: Place } | undefined
  #logoutSteps: Source['logoutSteps']
  #loginsInARow = 0
  /** takes the screenshot of the last read, once */
  #picture: Output['picture']
  #queue: Promise<unknown> = Promise.resolve()

  /** `folder` is where a relative `module` is. With `pods`, the page is loaded from their client pod. */
  constructor(
    source: Source,
    browser: KeptBrowser,
    { url, folder, pods, trust }: { url: string; folder: string; pods?: PodTarget; trust?: Trust },
  ) {
    const { login } = source
    const httpCredentials = login && {
      username: login.user,
      password: readSecret(login.password),
      origin: new URL(url).origin,
    }
    this.#tab = new Tab(
      browser,
      { url, ...trust, relay: pods && relayOf(pods) },
      httpCredentials && { httpCredentials },
    )
    this.#browser = browser
    this.#visit = { source, url }
    this.#shared = { tab: this.#tab, folder, keptOpen: new Set() }
    browser.farewells.add(() => {
      this.#ended.abort(new AccessError('broken', 'the browser is closing'))
      return this.#queued(() => this.#logOut())
    })
  }

  /** `visit` is another page with the same login. Reads take turns. */
  async read(place: Place, signal: AbortSignal, visit: Visit = this.#visit): Promise<Output> {
    using own = either(signal, this.#ended.signal)
    const stopped = aborted(own.signal)
    const turn = this.#queued(async () => {
      own.signal.throwIfAborted()
      const reading = this.#turnTo(visit).then(() => this.#readIfAllowed(place, own.signal))
      return await Promise.race([reading, stopped.catch(() => this.#windDown(reading))])
    })
    return await Promise.race([stopped, turn])
  }

  /** Closes the tab, which may refresh itself. Its login is kept for the next read. */
  close(): Promise<void> {
    return this.#queued(async () => {
      if (this.#forgetsLogins) await this.#logOut()
      await this.#tab.close()
    })
  }

  /** Whether the GUI keeps its login only until the page is loaded again. */
  get #forgetsLogins(): boolean {
    return this.#loginsInARow > 1 && !this.#tab.hasState
  }

  #queued<T>(work: () => Promise<T>): Promise<T> {
    const turn = this.#queue.then(work)
    this.#queue = turn.catch(() => undefined)
    return turn
  }

  async #windDown(reading: Promise<Output>): Promise<Output> {
    using limit = limited(windDownMs)
    try {
      return await Promise.race([reading, aborted(limit.signal)])
    } finally {
      if (limit.expired) await this.#tab.close()
    }
  }

  async #turnTo(visit: Visit): Promise<void> {
    const pageOf = ({ url, source }: Visit): string => JSON.stringify([url, source])
    // The last reader may still ask for a screenshot of its own page.
    if (this.#browser.takesPictures && pageOf(visit) !== pageOf(this.#visit)) await this.#picture?.()
    if (this.#forgetsLogins && this.#tab.openPage) await this.#logOut()
    this.#visit = visit
    this.#logoutSteps ??= visit.source.logoutSteps
    // An action gets no second try, and an open connection may lead to a former primary.
    if (visit.isAction) await this.#tab.close()
  }

  async #readIfAllowed(place: Place, signal: AbortSignal): Promise<Output> {
    const answer = await this.#login.attempt(turn => this.#readInTurn(place, turn, signal), signal)
    if (answer.verdict === 'barred')
      return { text: '', failure: `is not read, because its login was rejected (${answer.why})`, unanswered: true }
    return answer.verdict === 'unanswered' ? { text: '', failure: answer.why, unanswered: true } : answer.output
  }

  /** The whole read counts as the login, because any request may carry the password. */
  async #readInTurn(place: Place, turn: LoginTurn, signal: AbortSignal): Promise<LoginAnswer & { output: Output }> {
    const { source, url } = this.#visit
    let hasSent = false
    const onSent = (): void => {
      hasSent = true
      this.#home = { visit: { source, url: actsByLoading(this.#visit) ? new URL(url).origin : url }, place }
      turn.sent()
    }
    try {
      const output = await this.#tab.attempt(() => this.#read(place, onSent, signal), signal)
      this.#loginsInARow = hasSent ? this.#loginsInARow + 1 : 0
      if (turn.isFirst && hasSent && (await this.#wasRejected(output, place, signal)))
        return {
          verdict: 'rejected',
          why: `at ${url}`,
          output: { ...output, failure: 'rejected the login', timedOut: false, unanswered: true },
        }
      return hasSent || !source.loginSteps
        ? { verdict: 'accepted', output }
        : { verdict: 'undecided', why: 'no login was sent', output }
    } catch (error) {
      if (!(error instanceof NoPage)) throw error
      const why = error.message
      const output = { text: '', failure: `did not load (${why})`, timedOut: why === 'timeout', ...failedBy(why) }
      return { verdict: /^http 401$|AUTH_CREDENTIALS/.test(why) ? 'rejected' : 'undecided', why, output }
    }
  }

  async #read(place: Place, onSent: () => void, signal: AbortSignal): Promise<Output> {
    const page = await this.#tab.page()
    const output = await new PageVisit(page, this.#visit, place, this.#shared).read(onSent, signal)
    // A GUI may renew its token at any time.
    if (this.#home) await this.#tab.keepCookies()
    let taken: ReturnType<typeof pictureOf> | undefined
    this.#picture = () => (taken ??= pictureOf(page))
    return { ...output, picture: this.#picture }
  }

  async #trial(signal: AbortSignal): Promise<PasswordTrial> {
    const { login, loginSteps = [] } = this.#visit.source
    const typed = [
      ...(login ? [login.user, { secret: login.password }] : []),
      ...loginSteps.flatMap(step => ('fill' in step ? step.with : [])),
    ]
    if (typed.length === 0) return noTrial
    const user = typed.filter(value => typeof value === 'string').join(' ')
    const password = typed.flatMap(value => (typeof value === 'string' ? [] : readSecret(value.secret))).join(' ')
    return passwordTrial({ account: `web ${user}`, place: this.#visit.url, password }, signal)
  }

  /** An error page may have no form. So if the page is not as expected, a new tab shows whether there is a session. */
  async #wasRejected({ text, failure, controls }: Output, place: Place, signal: AbortSignal): Promise<boolean> {
    const isExpected = this.#visit.source.expect?.every(words => hasWords(text, filledIn(words, place))) ?? true
    const complains = loginComplaint.test(text)
    if (!complains && ((failure === undefined && isExpected) || controls?.some(({ name }) => logoutWords.test(name))))
      return false
    const on = (page: Page): PageVisit => new PageVisit(page, this.#visit, place, this.#shared)
    return this.#tab.attempt(async () => {
      if (actsByLoading(this.#visit)) return complains || on(await this.#tab.page()).asksForLogin(signal)
      await using page = await this.#tab.secondPage()
      return await on(page)
        .open(signal)
        .catch((error: unknown) => {
          if (error instanceof NoPage) return false
          throw error
        })
    }, signal)
  }

  /** Tries the open page, and then the page of the login. A server that is down cannot end the session. */
  async #logOut(): Promise<void> {
    if (!this.#home) return
    const { visit, place } = this.#home
    const steps = this.#logoutSteps
    using limit = limited(logoutLimitMs)
    const { signal } = limit
    const leave = async (page: Page): Promise<boolean> => {
      const reader = new PageReader(page, { within: `${logoutLimitMs}ms` })
      if (!steps) return logOut(page, reader, signal)
      using dialogs = new Dialogs(page)
      for (const step of steps) await take(step, { reader, dialogs, place, signal, steps })
      return true
    }
    const leaving = this.#tab.attempt(async () => {
      const { openPage } = this.#tab
      if (openPage && (!steps || this.#forgetsLogins) && (await leave(openPage))) return true
      const page = await this.#tab.page()
      return (await new PageVisit(page, visit, place, this.#shared).open(signal)) || leave(page)
    }, signal)
    await this.#browser.noteLogout(new URL(visit.url).origin, Promise.race([leaving, aborted(signal)]))
    this.#home = undefined
  }
}
