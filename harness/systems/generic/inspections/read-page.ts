// Opens the page of a source in a browser, logs in if it asks for that, and returns its visible text.
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Page } from 'playwright-core'
import type { KeptBrowser } from '../../../access/browser/browser.ts'
import { PageReader } from '../../../access/browser/page-reader.ts'
import { pictureOf } from '../../../access/browser/picture.ts'
import { readSecret } from '../../../access/secrets.ts'
import type { Seen } from '../../../access/browser/page-query.ts'
import { dropped, NoPage, Tab } from '../../../access/browser/tab.ts'
import { AccessError } from '../../../access.ts'
import { messageOf } from '../../../text/error-text.ts'
import { NotObserved } from '../../../time/eventually.ts'
import type { PageStep, Source } from './keys.ts'
import { readLimitS, type Output } from './output.ts'
import { filledIn, type Place } from './placeholders.ts'
import { hasWords } from './text.ts'
import { loginComplaint, noTrial, passwordTrial, type PasswordTrial } from '../../../access/password-trial.ts'
import { PageRequests } from './page-requests.ts'
import { displayedOn, textOf } from './page-text.ts'

/** The default export of a source's `module`. */
type PageFunction = (page: Page, about: { node?: string; primary?: string }) => unknown

const stepLimitS = 8
/** How long to wait for a page's network to be quiet. */
const idleLimitMs = 3000
/** A login that was cut short may have been rejected, and a product may lock an account after a few of those. */
const mostUnansweredLogins = 2

/** One tab that keeps its login from one read to the next. */
export class PageSession {
  readonly #tab: Tab
  readonly #source: Source
  readonly #url: string
  readonly #folder: string
  #sentLogins = 0
  /** the text of the page that asked for the login */
  #loginPage: string | undefined
  /** the paths of requests that the page keeps open, to be told of changes */
  readonly #keptOpen = new Set<string>()
  #hasLoaded = false

  /** `folder` is where a relative `module` is. */
  constructor(source: Source, browser: KeptBrowser, { url, folder }: { url: string; folder: string }) {
    const { login } = source
    const httpCredentials = login && {
      username: login.user,
      password: readSecret(login.password),
      origin: new URL(url).origin,
    }
    this.#tab = new Tab(browser, httpCredentials && { httpCredentials })
    this.#url = url
    this.#source = source
    this.#folder = folder
  }

  async read(place: Place, signal: AbortSignal): Promise<Output> {
    using trial = await this.#trial(signal)
    if (trial.refusal !== undefined)
      return { text: '', failure: `is not read, because its login was rejected (${trial.refusal})` }
    if (trial.isFirst && this.#sentLogins >= mostUnansweredLogins)
      return { text: '', failure: `gave no answer to ${mostUnansweredLogins} logins, so it is not tried again` }
    try {
      const sentBefore = this.#sentLogins
      const output = await this.#tab.attempt(() => this.#read(place, signal), signal)
      const hasSent = this.#sentLogins > sentBefore
      if (trial.isFirst && hasSent && (await this.#wasRejected(output, place, signal))) {
        trial.rejected(`at ${this.#url}`)
        return { ...output, failure: 'rejected the login', timedOut: false }
      }
      if (hasSent || !this.#source.loginSteps) trial.accepted()
      return output
    } catch (error) {
      if (!(error instanceof NoPage)) throw error
      if (/^http 401$|AUTH_CREDENTIALS/.test(error.message)) trial.rejected(error.message)
      return { text: '', failure: `did not load (${error.message})`, timedOut: error.message === 'timeout' }
    }
  }

  /** Closes the tab, which may refresh itself. Its cookies are kept for the next read. */
  close(): Promise<void> {
    return this.#tab.close()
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

  async #read(place: Place, signal: AbortSignal): Promise<Output> {
    const page = await this.#tab.page()
    const reader = new PageReader(page, { within: `${stepLimitS}s` })
    using requests = new PageRequests(page, this.#source.acceptStatus)
    const url = this.#url
    const open = async (): Promise<void> => {
      await this.#tab.goTo(page, url, signal, readLimitS * 1000).catch((error: unknown) => {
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
      if (await this.#logIn(page, reader, place, signal)) await (page.url().startsWith(url) ? idle(page) : open())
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
      incomplete: isLoading(seen) ? `was still loading after ${stepLimitS} s` : requests.missingData,
      ...(problem !== undefined && { failure: problem, timedOut }),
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
  async #logIn(page: Page, reader: PageReader, place: Place, signal: AbortSignal): Promise<boolean> {
    const { loginSteps = [] } = this.#source
    const lastField = loginSteps.findLast(step => 'fill' in step)
    const sending = sendingStepOf(loginSteps)
    if (!lastField || !(await this.#asksForLogin(reader, signal))) return false
    this.#loginPage = (await displayedOn(page, await reader.look(signal))).text
    for (const step of loginSteps) {
      await take(step, reader, place, signal)
      // Counted at once, because a later step, such as a `waitFor`, fails after a rejection.
      if (step === sending) this.#sentLogins += 1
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
    page.setDefaultTimeout(stepLimitS * 1000)
    return (read as PageFunction)(page, { ...(node && { node: node.name }), ...(primary && { primary: primary.name }) })
  }
}

async function take(step: PageStep, reader: PageReader, place: Place, signal: AbortSignal): Promise<void> {
  const at = (text: string): string => filledIn(text, place)
  if ('fill' in step) {
    const value = typeof step.with === 'string' ? at(step.with) : readSecret(step.with.secret)
    await reader.fill(step.fill, value, signal, { enter: step.enter ?? false })
  } else if ('click' in step) await reader.press(at(step.click), signal, step.beside ? { beside: at(step.beside) } : {})
  else if ('tick' in step) await reader.tick(at(step.tick), signal)
  else {
    const words = at(step.waitFor)
    await reader.until(`the text ${words}`, seen => hasWords(textOf(seen), words) || undefined, signal)
  }
}

/** The step that sends the login form: the last field, or the first click after it. */
function sendingStepOf(steps: PageStep[]): PageStep | undefined {
  const rest = steps.slice(steps.findLastIndex(step => 'fill' in step))
  return rest.find(step => 'click' in step || ('fill' in step && step.enter)) ?? rest[0]
}

function isPossible(step: PageStep, seen: Seen): boolean {
  if ('fill' in step) return seen.field(step.fill) !== undefined
  if ('waitFor' in step) return hasWords(textOf(seen), step.waitFor)
  return seen.shows('click' in step ? step.click : step.tick)
}

function idle(page: Page): Promise<void> {
  return page.waitForLoadState('networkidle', { timeout: idleLimitMs }).catch(() => undefined)
}

/** The page once it shows the same text twice in a row, or as it is if it keeps changing. */
async function settled(reader: PageReader, signal: AbortSignal): Promise<Seen> {
  let last = await reader.look(signal)
  const unchanged = (seen: Seen): Seen | undefined => {
    const isSame = seen.says(last) && seen.phrases.length > 0
    last = seen
    return isSame ? seen : undefined
  }
  await happens(reader.within('2s').until('the page stops changing', unchanged, signal))
  return last
}

/** False if the wait runs out. */
function happens(wait: Promise<unknown>): Promise<boolean> {
  return wait.then(
    () => true,
    (error: unknown) => {
      if (error instanceof NotObserved) return false
      throw error
    },
  )
}

function isLoading(seen: Seen): boolean {
  return seen.phrases.some(({ text }) =>
    /^(?:loading|please wait|加载中|chargement|caricamento)[\p{L} ,]*(?:…|\.{3})$/iu.test(text),
  )
}
