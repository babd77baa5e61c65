// Opens the page of a source in a browser, logs in if it asks for that, and returns its visible text.
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Page, Request } from 'playwright-core'
import type { KeptBrowser } from '../../../access/browser.ts'
import { PageReader } from '../../../access/page-reader.ts'
import { pictureOf } from '../../../access/picture.ts'
import { wordsOf } from '../../../access/secrets-on-page.ts'
import { readSecret } from '../../../access/secrets.ts'
import type { Seen } from '../../../access/seen.ts'
import { dropped, NoPage, Tab } from '../../../access/tab.ts'
import { AccessError } from '../../../access.ts'
import { messageOf } from '../../../text/error-text.ts'
import { NotObserved } from '../../../time/eventually.ts'
import type { PageStep, Source } from './keys.ts'
import { readLimitS, type Output } from './output.ts'
import { filledIn, type Place } from './placeholders.ts'
import { hasWords } from './text.ts'

/** The default export of a source's `module`. */
type PageFunction = (page: Page, about: { node?: string; primary?: string }) => unknown

const stepLimitS = 8
/** A page that keeps a request open is read after this time. */
const idleLimitMs = 3000
/** A product may lock an account after a few wrong passwords. */
const mostRejectedLogins = 2

/** One tab that keeps its login from one read to the next. */
export class PageSession {
  readonly #tab: Tab
  readonly #source: Source
  readonly #url: string
  readonly #folder: string
  #hasLoggedIn = false
  #rejectedLogins = 0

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
    if (!this.#hasLoggedIn && this.#rejectedLogins >= mostRejectedLogins)
      return { text: '', failure: `rejected the login ${mostRejectedLogins} times, so it is not tried again` }
    try {
      return await this.#tab.attempt(() => this.#read(place, signal), signal)
    } catch (error) {
      if (!(error instanceof NoPage)) throw error
      if (/^http 401$|AUTH_CREDENTIALS/.test(error.message)) this.#rejectedLogins += 1
      return { text: '', failure: `did not load (${error.message})`, timedOut: error.message === 'timeout' }
    }
  }

  /** Closes the tab, which may refresh itself. Its cookies are kept for the next read. */
  close(): Promise<void> {
    return this.#tab.close()
  }

  async #read(place: Place, signal: AbortSignal): Promise<Output> {
    const page = await this.#tab.page()
    const reader = new PageReader(page, { within: `${stepLimitS}s` })
    using requests = watchRequests(page)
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
    if (this.#source.login && !this.#source.loginSteps) this.#hasLoggedIn = true
    const { returned, failure, timedOut } = await (async () => {
      if (await this.#logIn(reader, place, signal)) await (page.url().startsWith(url) ? idle(page) : open())
      for (const step of this.#source.steps ?? []) await take(step, reader, place, signal)
      return { returned: await this.#callModule(page, place), failure: undefined, timedOut: false }
    })().catch((error: unknown) => {
      if (error instanceof AccessError || signal.aborted || page.isClosed() || dropped(error)) throw error
      const timedOut = error instanceof Error && error.name === 'TimeoutError'
      return { returned: undefined, failure: `failed (${messageOf(error).split('\n')[0]})`, timedOut }
    })
    const seen = await settled(reader, signal)
    // This fails if the page reloads itself at this moment.
    const blocks = await page
      .locator('pre:visible')
      .allInnerTexts()
      .catch(() => [])
    requests.throwIfDropped()
    return {
      ...(typeof returned === 'string' ? { text: returned } : { text: textOf(seen, blocks), masked: wordsOf(seen) }),
      ...(failure !== undefined && { failure, timedOut }),
      picture: () => pictureOf(page),
    }
  }

  /** False if the page did not ask for a login. */
  async #logIn(reader: PageReader, place: Place, signal: AbortSignal): Promise<boolean> {
    const { loginSteps = [] } = this.#source
    const lastField = loginSteps.findLast(step => 'fill' in step)
    if (!lastField) return false
    if (!(await this.#asksForLogin(reader, signal))) {
      // A login that seemed rejected was only slow.
      if (this.#rejectedLogins > 0 && !this.#hasLoggedIn) await this.#keepLogin()
      return false
    }
    for (const step of loginSteps) await take(step, reader, place, signal)
    // Counted first, because the wait may be aborted.
    this.#rejectedLogins += 1
    await reader.until('the login form is gone', seen => (isPossible(lastField, seen) ? undefined : true), signal)
    await this.#keepLogin()
    return true
  }

  async #keepLogin(): Promise<void> {
    this.#hasLoggedIn = true
    await this.#tab.keepCookies()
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
  return reader
    .within('2s')
    .until('the page stops changing', unchanged, signal)
    .catch((error: unknown) => {
      if (error instanceof NotObserved) return last
      throw error
    })
}

/** A phrase has no line breaks, so one that is a preformatted block, such as JSON, gets them back from `blocks`. */
function textOf(seen: Seen, blocks: string[] = []): string {
  const withBreaks = new Map(blocks.map(block => [block.replaceAll(/\s+/g, ' ').trim(), block.trim()]))
  return seen
    .lines()
    .map(line => line.flatMap(({ text }) => withBreaks.get(text) || text || []).join(' '))
    .join('\n')
}

/** Chromium drops a page's own requests too when a container starts. What it then shows is incomplete. */
function watchRequests(page: Page): Disposable & { throwIfDropped(): void } {
  const errors: Error[] = []
  const failed = (request: Request): void => void errors.push(new Error(request.failure()?.errorText))
  page.on('requestfailed', failed)
  return {
    throwIfDropped() {
      const error = errors.find(dropped)
      if (error) throw error
    },
    [Symbol.dispose]: () => void page.off('requestfailed', failed),
  }
}
