// Follows the requests that a page makes itself, because what it shows without their answers is incomplete.
import type { Page, Request, Response } from 'playwright-core'
import { dropped } from '../../access/browser/tab.ts'
import { failedBy } from '../output.ts'

type Addressed = Pick<Request, 'url'>

export class PageRequests implements Disposable {
  readonly #page: Page
  readonly #accepted: number[]
  readonly #open = new Set<Request>()
  /** by path, the last request if it went wrong */
  readonly #failed = new Map<string, { request: Request; how: string; status?: number | undefined }>()
  /** by path, when the page first opened a WebSocket or an event stream */
  readonly #streams = new Map<string, number>()
  #dropped: Error | undefined

  constructor(page: Page, acceptStatus: number[] = []) {
    this.#page = page
    this.#accepted = acceptStatus
    page.on('websocket', this.#onStream)
    page.on('request', this.#onRequest).on('response', this.#onResponse).on('requestfailed', this.#onFailure)
  }

  /** The paths of the frames and data that have no answer yet. */
  get pending(): string[] {
    return Array.from(this.#open, pathOf)
  }

  /** How long the server has had to push data through the newest stream. Infinity if there is none. */
  get streamAgeMs(): number {
    return performance.now() - Math.max(...this.#streams.values())
  }

  /** How a request for data failed, if one did. */
  get missingData(): string | undefined {
    const failed = [...this.#failed.values()].find(({ request }) => !request.isNavigationRequest())
    return failed && `lacks data, because ${pathOf(failed.request)} ${failed.how}`
  }

  get hasServerError(): boolean {
    return [...this.#failed.values()].some(({ request, status = 0 }) => !request.isNavigationRequest() && status >= 500)
  }

  /** How a visible frame failed, if one did. */
  async brokenFrame(): Promise<string | undefined> {
    for (const { request, how } of this.#failed.values()) {
      if (!request.isNavigationRequest()) continue
      const isVisible = await request
        .frame()
        .frameElement()
        .then(element => element.isVisible())
        .catch(() => false)
      if (isVisible) return `has a frame, ${pathOf(request)}, that ${how}`
    }
    return undefined
  }

  forgetFailures(): void {
    this.#failed.clear()
  }

  /** Chromium drops a page's own requests too when a container starts. */
  throwIfDropped(): void {
    if (this.#dropped) throw this.#dropped
  }

  [Symbol.dispose](): void {
    this.#page.off('websocket', this.#onStream)
    this.#page.off('request', this.#onRequest).off('response', this.#onResponse).off('requestfailed', this.#onFailure)
  }

  readonly #onRequest = (request: Request): void => {
    if (request.isNavigationRequest() && request.frame() === this.#page.mainFrame()) {
      this.#open.clear()
      this.#failed.clear()
      this.#streams.clear()
    } else if (request.resourceType() === 'eventsource') this.#onStream(request)
    else if (isOwn(request, this.#page)) this.#open.add(request)
  }

  readonly #onStream = (stream: Addressed): void => {
    if (isOnHostOf(this.#page, stream) && !this.#streams.has(pathOf(stream)))
      this.#streams.set(pathOf(stream), performance.now())
  }

  readonly #onResponse = (response: Response): void => {
    const [request, status] = [response.request(), response.status()]
    // A page may ask for data to find out whether a feature exists.
    const isProbe = !request.isNavigationRequest() && status < 500 && !failedBy(`http ${status}`).unanswered
    const isGood = status < 400 || isProbe || this.#accepted.includes(status)
    this.#end(request, isGood ? undefined : `answered ${status}`, status)
  }

  readonly #onFailure = (request: Request): void => {
    const error = new Error(request.failure()?.errorText)
    if (dropped(error)) this.#dropped = error
    this.#end(request, error.message.includes('ERR_ABORTED') ? undefined : 'gave no answer')
  }

  #end(request: Request, how: string | undefined, status?: number): void {
    if (!this.#open.delete(request)) return
    if (how === undefined) this.#failed.delete(pathOf(request))
    else this.#failed.set(pathOf(request), { request, how, status })
  }
}

/** Without parameters, which may hold a session's token. */
export function pathOf(request: Addressed): string {
  return new URL(request.url()).pathname.replace(/;.*/, '')
}

/** Whether it asks the page's host for a frame or data. A vendor's news are often out of a lab's reach. */
export function isOwn(request: Request, page: Page): boolean {
  return ['document', 'fetch', 'xhr'].includes(request.resourceType()) && isOnHostOf(page, request)
}

function isOnHostOf(page: Page, request: Addressed): boolean {
  return URL.parse(request.url())?.hostname === URL.parse(page.url())?.hostname
}
