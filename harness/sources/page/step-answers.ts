// Follows the server's answers to a source's steps, because a click that ends in an error has not worked.
import type { Page, Request, Response } from 'playwright-core'
import { failedBy, type Output } from '../output.ts'
import { isOwn, pathOf } from './page-requests.ts'

export class StepFailed extends Error {
  readonly outcome: Pick<Output, 'unanswered' | 'timedOut'>

  constructor(message: string, outcome: StepFailed['outcome']) {
    super(message)
    this.outcome = outcome
  }
}

export class StepAnswers implements Disposable {
  readonly #page: Page
  readonly #accepted: number[]
  readonly #isAction: boolean
  /** the requests before the first step that have no good answer. The page repeats these by itself */
  readonly #background = new Set<Request>()
  readonly #open = new Set<Request>()
  #hasBegun = false
  #hasSent = false
  #failure: StepFailed | undefined

  constructor(page: Page, acceptStatus: number[] = [], isAction = false) {
    this.#page = page
    this.#accepted = acceptStatus
    this.#isAction = isAction
    page.on('request', this.#onRequest).on('response', this.#onResponse).on('requestfailed', this.#onFailure)
  }

  /** The path of a form or page that a step has asked for, and that has no answer yet. */
  get pending(): string | undefined {
    return [...this.#open].filter(request => this.#isDeliberate(request)).map(pathOf)[0]
  }

  /** Whether the page has made any request since the first step. */
  get hasSent(): boolean {
    return this.#hasSent
  }

  begin(): void {
    this.#hasBegun = true
  }

  throwIfFailed(): void {
    if (this.#failure) throw this.#failure
  }

  [Symbol.dispose](): void {
    this.#page.off('request', this.#onRequest).off('response', this.#onResponse).off('requestfailed', this.#onFailure)
  }

  #isPage(request: Request): boolean {
    return request.isNavigationRequest() && request.frame() === this.#page.mainFrame()
  }

  #isDeliberate(request: Request): boolean {
    return this.#isPage(request) || request.method() !== 'GET'
  }

  readonly #onRequest = (request: Request): void => {
    const isSame = (other: Request): boolean =>
      other.method() === request.method() &&
      pathOf(other) === pathOf(request) &&
      other.postData() === request.postData()
    this.#hasSent ||= this.#hasBegun
    if (this.#isPage(request)) {
      // The former page's requests end without an event.
      this.#open.clear()
      if (this.#hasBegun) this.#open.add(request)
    } else if (!isOwn(request, this.#page)) return
    else if (!this.#hasBegun) this.#background.add(request)
    else if ((this.#isAction || this.#isDeliberate(request)) && ![...this.#background].some(isSame))
      this.#open.add(request)
  }

  readonly #onResponse = (response: Response): void => {
    const [request, status] = [response.request(), response.status()]
    // A page may ask for data to find out whether a feature exists.
    const isProbe = status === 404 && !this.#isDeliberate(request)
    const isGood = status < 400 || isProbe || this.#accepted.includes(status)
    if (isGood) this.#background.delete(request)
    if (this.#open.delete(request) && !isGood)
      this.#failure ??= new StepFailed(`${pathOf(request)} answered ${status}`, failedBy(`http ${status}`))
  }

  readonly #onFailure = (request: Request): void => {
    if (this.#open.delete(request) && request.failure()?.errorText !== 'net::ERR_ABORTED')
      this.#failure ??= new StepFailed(`${pathOf(request)} gave no answer`, { unanswered: true })
  }
}
