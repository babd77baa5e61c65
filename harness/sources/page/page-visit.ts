// One reading of a page: it loads the page, logs in if it is asked to, takes the steps and returns what is displayed.
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Page, Request } from 'playwright-core'
import { AccessError } from '../../access.ts'
import { Dialogs } from '../../access/browser/dialogs.ts'
import type { Display } from '../../access/browser/display/display.ts'
import { textOf } from '../../access/browser/display/text.ts'
import { sentOnce } from '../../access/browser/fresh-page.ts'
import { PageReader } from '../../access/browser/page-reader.ts'
import { dropped, NoPage, type Tab } from '../../access/browser/tab.ts'
import { timeoutOf } from '../../source.ts'
import { messageOf } from '../../text/error-text.ts'
import type { Source } from '../keys.ts'
import { readLimitS, type Output } from '../output.ts'
import { filledIn, lineFilter, type Place } from '../placeholders.ts'
import { PageRequests } from './page-requests.ts'
import { isLoginForm, isPossible, offersLogout, sendingStepOf, take } from './page-steps.ts'
import { happens, idle, isLoading, settled } from './page-waits.ts'
import { decidingStepOf, refusalOf } from './refusal.ts'
import { StepAnswers, StepFailed } from './step-answers.ts'
import { shownOutputOf, wholeOutputOf } from './whole-page.ts'
import { suspendNodeProxy } from '../../host/proxies.ts'

export interface Visit {
  source: Source
  url: string
  isAction?: boolean | undefined
  /** its text is compared with another */
  isValue?: boolean | undefined
  /** the hosts at which another node than that of `url` may answer */
  otherHosts?: string[]
}

/** What the visits of one session share. */
export interface Shared {
  tab: Tab
  /** where a relative `module` is */
  folder: string
  /** the paths of requests that the page keeps open, to be told of changes */
  keptOpen: Set<string>
  /** the text of the page that asked for the login */
  loginPage?: string
  hasLoaded?: boolean
}

/** The default export of a source's `module`. */
type PageFunction = (page: Page, about: { node?: string; primary?: string }) => unknown

const stepLimitMs = 8000
const reactionMs = 400
/** Nothing marks the end of a stream's first data: it may greet first, or have nothing to say. */
const pushMs = 3000

/** Whether the mere request for its URL may change something. */
export function actsByLoading({ source, isAction = false }: Visit): boolean {
  return isAction && (source.steps ?? []).every(step => 'waitFor' in step) && source.module === undefined
}

export class PageVisit {
  readonly #page: Page
  readonly #visit: Visit
  readonly #place: Place
  readonly #shared: Shared
  readonly #limitMs: number
  readonly #readLimitMs: number
  readonly #reader: PageReader
  /** a step was refused before anything was clicked or sent */
  #isUntouched = false
  #refusal: string | undefined

  constructor(page: Page, visit: Visit, place: Place, shared: Shared) {
    this.#page = page
    this.#visit = visit
    this.#place = place
    this.#shared = shared
    this.#limitMs = timeoutOf(visit.source) ?? stepLimitMs
    this.#readLimitMs = timeoutOf(visit.source) ?? readLimitS * 1000
    this.#reader = new PageReader(page, { within: `${this.#limitMs}ms` })
  }

  /** Calls `onSent` when it has sent the login form. */
  async read(onSent: () => void, signal: AbortSignal): Promise<Output> {
    const [page, { source, isAction, isValue }] = [this.#page, this.#visit]
    await page.setExtraHTTPHeaders(isAction ? sentOnce : {})
    using requests = new PageRequests(page, source.acceptStatus)
    using answers = new StepAnswers(page, source.acceptStatus, isAction)
    const asksForLogin = await this.open(signal)
    // Before the login, a refusal is to be expected.
    if (asksForLogin) requests.forgetFailures()
    let returned: unknown
    let failed: Partial<Output> | undefined
    try {
      if (asksForLogin) await this.#logIn(onSent, signal)
      returned = await this.#act(requests, answers, signal)
    } catch (error) {
      if (error instanceof AccessError || signal.aborted || page.isClosed() || dropped(error)) throw error
      const timedOut = error instanceof Error && error.name === 'TimeoutError'
      const outcome = error instanceof StepFailed ? error.outcome : { timedOut, unanswered: true }
      failed = {
        failure: `failed (${messageOf(error).split('\n')[0]})`,
        ...outcome,
        ...(this.#isUntouched && { isUntouched: true }),
      }
    }
    const display = await settled(this.#reader, signal)
    const look = async (): Promise<Display> => {
      const drawn = await settled(this.#reader, signal)
      if (requests.pending.length === 0 && !isLoading(drawn)) return drawn
      await this.#data(requests, signal)
      return settled(this.#reader, signal)
    }
    const markup = source.xpath === undefined ? undefined : await page.content()
    const isKept = lineFilter(source, this.#place)
    const deadline = performance.now() + this.#readLimitMs / 2
    const shown =
      failed || typeof returned === 'string'
        ? shownOutputOf(display)
        : await wholeOutputOf(display, { source, isValue, isKept, page, reader: this.#reader, signal, look, deadline })
    const brokenFrame = await requests.brokenFrame()
    requests.throwIfDropped()
    if (failed && !failed.unanswered) return { ...shown, ...failed, loginPage: undefined }
    return {
      ...(typeof returned === 'string' ? { text: returned } : { ...shown, markup }),
      // A module may check the page itself.
      loginPage: source.module === undefined ? (shown.loginPage ?? this.#shared.loginPage) : undefined,
      incomplete: isLoading(display)
        ? `was still loading after ${this.#limitMs / 1000} s`
        : (requests.missingData ?? shown.incomplete),
      ...(this.#refusal !== undefined && { refusal: this.#refusal }),
      ...(requests.hasServerError && !isLoading(display) && { serverError: true }),
      ...(failed ?? (brokenFrame !== undefined && { failure: brokenFrame, unanswered: true })),
    }
  }

  /** Loads the page, and returns whether it asks for the login. */
  async open(signal: AbortSignal): Promise<boolean> {
    try {
      await this.#load(signal)
    } catch (error) {
      // Some products, such as Adminer, send their login form with an error status.
      if (error instanceof NoPage && /^http 40[13]$/.test(error.message) && (await this.asksForLogin(signal)))
        return true
      throw error
    }
    if (this.#visit.source.loginSteps) await this.#formOrContent(signal)
    return this.asksForLogin(signal)
  }

  async asksForLogin(signal: AbortSignal): Promise<boolean> {
    const { loginSteps } = this.#visit.source
    return loginSteps !== undefined && isLoginForm(loginSteps, await settled(this.#reader, signal))
  }

  async #load(signal: AbortSignal): Promise<void> {
    const { source, url } = this.#visit
    await this.#shared.tab
      .goTo(this.#page, url, signal, this.#readLimitMs, { once: actsByLoading(this.#visit) })
      .catch((error: unknown) => {
        if (!(error instanceof NoPage && source.acceptStatus?.some(status => error.message === `http ${status}`)))
          throw error
      })
    await idle(this.#page)
  }

  /** Waits out a splash screen. A session that has been read before is likely to need no form. */
  async #formOrContent(signal: AbortSignal): Promise<void> {
    const { loginSteps = [], steps = [], expect = [] } = this.#visit.source
    const signs = [loginSteps[0], steps[0], ...expect.map(words => ({ waitFor: filledIn(words, this.#place) }))]
    const isReady = (display: Display): boolean =>
      signs.some(step => step && isPossible(step, display)) ||
      ((this.#shared.hasLoaded ?? offersLogout(display)) && !isLoading(display))
    await happens(this.#reader.untilDisplayed('the login form or the content', isReady, signal))
    this.#shared.hasLoaded = true
  }

  /** Ends on the page of the source. */
  async #logIn(onSent: () => void, signal: AbortSignal): Promise<void> {
    const [page, { url }] = [this.#page, this.#visit]
    let hasActed = false
    const onRequest = (request: Request): void => {
      hasActed ||= actsByLoading(this.#visit) && request.method() === 'GET' && request.url() === new URL(url).href
    }
    page.on('request', onRequest)
    await this.#sendLogin(onSent, signal).finally(() => page.off('request', onRequest))
    await (hasActed || page.url().startsWith(url) ? idle(page) : this.#load(signal))
  }

  async #sendLogin(onSent: () => void, signal: AbortSignal): Promise<void> {
    const [reader, { loginSteps = [] }] = [this.#reader, this.#visit.source]
    const fromLastField = loginSteps.slice(loginSteps.findLastIndex(step => 'fill' in step))
    const sending = sendingStepOf(loginSteps)
    this.#shared.loginPage = textOf(await settled(reader, signal))
    // A login that is broken off would leave a session that nobody can end.
    const { signal: unbroken } = new AbortController()
    using dialogs = new Dialogs(this.#page)
    for (const step of loginSteps) {
      await take(step, { reader, dialogs, place: this.#place, signal: unbroken, steps: loginSteps })
      // Counted at once, because a later step, such as a `waitFor`, fails after a rejection.
      if (step === sending) onSent()
    }
    await reader.untilDisplayed('the login form is gone', display => !isLoginForm(fromLastField, display), unbroken)
    await this.#shared.tab.keepCookies()
  }

  /** Takes the steps, and returns the result of the module, if there is one. */
  async #act(requests: PageRequests, answers: StepAnswers, signal: AbortSignal): Promise<unknown> {
    const { steps = [], module } = this.#visit.source
    // A standby often sends its visitors to the primary.
    const { hostname } = new URL(this.#page.url())
    if (this.#visit.otherHosts?.includes(hostname) && !actsByLoading(this.#visit)) {
      this.#isUntouched = true
      throw new Error(`it redirects to ${hostname}, which may be another node`)
    }
    if (steps.length > 0) await this.#takeSteps(requests, answers, signal)
    const returned = module === undefined ? undefined : await this.#call(module)
    if (steps.length === 0 || module !== undefined) await this.#data(requests, signal)
    return returned
  }

  /** Stops at the first step that fails. */
  async #takeSteps(requests: PageRequests, answers: StepAnswers, signal: AbortSignal): Promise<void> {
    const [reader, { source, isAction }] = [this.#reader, this.#visit]
    using dialogs = new Dialogs(this.#page)
    const comes = (what: string, holds: () => boolean): Promise<boolean> | true =>
      holds() || happens(reader.untilDisplayed(what, holds, signal))
    const throwIfFailed = (): void => {
      dialogs.throwIfDeclined()
      answers.throwIfFailed()
      if (dialogs.complaint !== undefined)
        throw new Error(`the page reported ${JSON.stringify(dialogs.complaint)}; add \`confirm\` if that is expected`)
    }
    // A list that is still loading may have one match now, and two later.
    if (isAction) await this.#data(requests, signal)
    answers.begin()
    const { presses } = reader
    let hasTyped = false
    const refused = (error: unknown): never => {
      // A field may save itself.
      this.#isUntouched = reader.presses === presses && !(hasTyped && answers.hasSent) && !actsByLoading(this.#visit)
      throw error
    }
    const deciding = isAction && decidingStepOf(source.steps ?? [])
    let before: Display | undefined
    for (const step of source.steps ?? []) {
      if (step === deciding) before = await settled(reader, signal)
      hasTyped ||= 'fill' in step
      await take(step, { reader, dialogs, place: this.#place, signal, steps: source.steps ?? [] })
        .catch(refused)
        .finally(() => answers.throwIfFailed())
      if (!(await comes('the dialog', () => !dialogs.isWaiting)))
        throw new Error(
          'the browser showed no dialog to `confirm`; if the question is part of the page, `click` its button',
        )
      if (isAction && !(await comes('the answer', () => answers.pending === undefined)))
        throw new StepFailed(`${answers.pending} gave no answer within ${this.#limitMs / 1000} s`, {
          timedOut: true,
          unanswered: true,
        })
      throwIfFailed()
    }
    // A page may react a moment after the last click.
    if (isAction) await settled(reader, signal, reactionMs)
    await this.#data(requests, signal)
    throwIfFailed()
    this.#refusal = before && refusalOf(source, { before, after: await settled(reader, signal) }, this.#place)
  }

  /** Waits for what the page is still fetching. */
  async #data(requests: PageRequests, signal: AbortSignal): Promise<void> {
    const { keptOpen } = this.#shared
    const hasArrived = (display: Display): boolean =>
      !isLoading(display) &&
      requests.streamAgeMs >= Math.min(pushMs, this.#limitMs / 2) &&
      requests.pending.every(path => keptOpen.has(path))
    if (await happens(this.#reader.untilDisplayed('the data', hasArrived, signal))) return
    for (const path of requests.pending) keptOpen.add(path)
  }

  async #call(module: string): Promise<unknown> {
    const { node, primary } = this.#place
    const url = pathToFileURL(resolve(this.#shared.folder, module)).href
    using _direct = suspendNodeProxy()
    const { default: read } = (await import(/* @vite-ignore */ url)) as { default?: unknown }
    if (typeof read !== 'function') throw new Error(`the default export of ${module} is not a function`)
    this.#page.setDefaultTimeout(this.#limitMs)
    const about = { ...(node && { node: node.name }), ...(primary && { primary: primary.name }) }
    try {
      return await (read as PageFunction)(this.#page, about)
    } catch (error) {
      // A module says no by throwing. A timeout or a TypeError only shows that it could not find out.
      const saysNo = error instanceof Error && ['Error', 'AssertionError'].includes(error.name) && !dropped(error)
      throw saysNo ? new StepFailed(error.message, {}) : error
    }
  }
}
