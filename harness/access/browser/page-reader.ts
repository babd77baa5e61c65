// Operates a web page as a person does: waits for visible text, fills in fields by label, and presses buttons by text.
import type { Dialog, ElementHandle, Page, Request } from 'playwright-core'
import { milliseconds, type Duration } from '../../time/duration.ts'
import { eventually, NotObserved } from '../../time/eventually.ts'
import type { Phrase } from './phrases.ts'
import { notePage } from './picture.ts'
import { wordsOf } from './secrets-on-page.ts'
import { readPage, type Seen, type TextPattern } from './page-query.ts'

export class PageReader {
  readonly #page: Page
  readonly #within: Duration

  /** `within` is the timeout of every wait and action. */
  constructor(page: Page, { within }: { within: Duration }) {
    this.#page = page
    this.#within = within
  }

  /** A reader of the same page with another timeout. */
  within(within: Duration): PageReader {
    return new PageReader(this.#page, { within })
  }

  /** Reads the page as it is now. */
  async look(signal: AbortSignal): Promise<Seen> {
    const seen = await readPage(this.#page, { signal, timeout: milliseconds(this.#within) })
    notePage(this.#page, () => wordsOf(seen))
    return seen
  }

  /** Waits until `find` returns a value. Rejects with `NotObserved`, which describes what the page showed. */
  async until<T>(
    what: string,
    find: (seen: Seen) => T | undefined | Promise<T | undefined>,
    signal: AbortSignal,
  ): Promise<T> {
    const { value } = await eventually(
      what,
      async signal => {
        const seen = await this.look(signal)
        const value = await find(seen)
        return { value, satisfied: value !== undefined, observed: seen.headline() }
      },
      { within: this.#within, signal },
    )
    return value as T
  }

  /** Fills in the field, or selects from the list, that is beside or below this label. Optionally presses Enter. */
  async fill(label: TextPattern, value: string, signal: AbortSignal, { enter = false } = {}): Promise<void> {
    await this.#act(
      `a field ${String(label)}`,
      seen => seen.field(label),
      async (field, options) => {
        const isList = await field.evaluate(element => element.nodeName === 'SELECT')
        await (isList ? field.selectOption({ label: value }, options) : field.fill(value, options))
        if (!enter) return
        const answered = this.#answersTo()
        await field.press('Enter', options)
        await answered(signal)
      },
      signal,
    )
  }

  /** Clicks the button, link or menu entry with this text. If there are several, `beside` selects the line. */
  async press(words: TextPattern, signal: AbortSignal, where: { beside?: TextPattern } = {}): Promise<void> {
    await this.pressFound(String(words), seen => seen.button(words, where), signal)
  }

  /** Like `press`, for an element that its text does not identify. */
  async pressFound(called: string, find: (seen: Seen) => Phrase | undefined, signal: AbortSignal): Promise<void> {
    await this.#act(
      `${called} to press`,
      find,
      async (button, options) => {
        const answered = this.#answersTo()
        await button.click(options)
        await answered(signal)
      },
      signal,
    )
  }

  /** Accepts the browser's dialogs that `act` opens. Any question that is not expected is declined, and rejects. */
  async confirming(isExpected: (question: string) => boolean, act: () => Promise<void>): Promise<void> {
    const declined: string[] = []
    const answer = (dialog: Dialog): void => {
      const accepts = ['alert', 'beforeunload'].includes(dialog.type()) || isExpected(dialog.message())
      if (!accepts) declined.push(dialog.message())
      void (accepts ? dialog.accept() : dialog.dismiss()).catch(() => undefined)
    }
    this.#page.on('dialog', answer)
    await act().finally(() => this.#page.off('dialog', answer))
    if (declined.length > 0) throw new Error(`the page asked ${JSON.stringify(declined[0])}; add \`confirm\` to accept`)
  }

  /** Checks, or clears, the checkbox or radio button on the line that has this text. */
  async tick(beside: TextPattern, signal: AbortSignal, checked = true): Promise<void> {
    await this.#act(
      `something to tick beside ${String(beside)}`,
      seen => seen.tick(beside),
      (box, options) => box.setChecked(checked, options),
      signal,
    )
  }

  /**
   * Starts tracking the page's requests. The returned function waits until all are answered and rendered, so that the
   * next action does not hit the old page.
   */
  #answersTo(): (signal: AbortSignal) => Promise<void> {
    const underWay = new Set<Request>()
    const begins = (request: Request): void => {
      if (['xhr', 'fetch', 'document'].includes(request.resourceType())) underWay.add(request)
    }
    const ends = (request: Request): void => void underWay.delete(request)
    const events = { request: begins, requestfinished: ends, requestfailed: ends } as const
    this.#page.on('request', begins).on('requestfinished', ends).on('requestfailed', ends)
    return async signal => {
      const drawn = (): Promise<void> =>
        // This fails if the page is being replaced, which needs no wait.
        this.#page.evaluate(() => new Promise<void>(done => requestAnimationFrame(() => done()))).catch(() => undefined)
      try {
        await drawn()
        await eventually(
          'the page has its answers',
          async () => ({ value: underWay, satisfied: underWay.size === 0, observed: `${underWay.size} requests` }),
          { within: drawnWithin, every: '10ms', signal },
        )
        await drawn()
      } catch (error) {
        // Some applications always keep a request open.
        if (!(error instanceof NotObserved)) throw error
      } finally {
        for (const [event, listener] of Object.entries(events)) this.#page.off(event as 'request', listener)
      }
    }
  }

  /**
   * Presses a submit button, waits for the server's response and for the page to change, and returns the page. A
   * request that the browser dropped is not retried, as it might take effect twice.
   */
  async send(
    words: TextPattern,
    signal: AbortSignal,
    { answeredWithin, ...where }: { answeredWithin: Duration; beside?: TextPattern },
  ): Promise<Seen> {
    const before = await this.look(signal)
    const options = { signal, timeout: milliseconds(answeredWithin) }
    const answered = this.#page.waitForEvent('response', {
      predicate: response => changes(response.request()) && !redirects.includes(response.status()),
      ...options,
    })
    const lost = this.#page.waitForEvent('requestfailed', { predicate: changes, ...options })
    // The loser of the race times out later, and must not be an unhandled rejection.
    for (const wait of [answered, lost]) wait.catch(() => undefined)
    await this.press(words, signal, where)
    const first = await Promise.race([answered, lost])
    if ('failure' in first) throw new Error(first.failure()?.errorText ?? 'the request got no response')
    let seen = before
    await eventually(
      'the page shows an answer',
      async signal => {
        seen = await this.look(signal)
        return { value: seen, satisfied: !seen.says(before), observed: seen.headline() }
      },
      { within: drawnWithin, signal },
    ).catch((error: unknown) => {
      // The page may legitimately stay the same.
      if (!(error instanceof NotObserved)) throw error
    })
    return seen
  }

  /** Finds an element and acts on it. A failed action is not retried, as it might take effect twice. */
  async #act(
    what: string,
    find: (seen: Seen) => Phrase | undefined,
    act: (element: ElementHandle, options: { signal: AbortSignal; timeout: number }) => Promise<unknown>,
    signal: AbortSignal,
  ): Promise<void> {
    const options = { signal, timeout: milliseconds(this.#within) }
    const { error } = await this.until<{ error?: unknown }>(
      what,
      async seen => {
        const ref = find(seen)?.ref
        // `aria-ref` is an internal selector of Playwright; a test verifies that it still works.
        const element = ref === undefined ? null : await this.#page.$(`aria-ref=${ref}`)
        return element ? act(element, options).then(() => ({}), unlessTakenAway) : undefined
      },
      signal,
    )
    if (error !== undefined) throw error
  }
}

/** The redirects that a browser follows automatically (RFC 9110, 15.4). */
const redirects = [301, 302, 303, 307, 308]
/** Rendering a response normally takes about 50 ms. */
const drawnWithin: Duration = '2s'

/** Whether this is a state-changing request, or a redirect from one. */
function changes(request: Request): boolean {
  const from = request.redirectedFrom()
  return from ? changes(from) : !['GET', 'HEAD', 'OPTIONS'].includes(request.method())
}

/** If a re-render detached the element before the action, returns undefined so that it is looked up again. */
function unlessTakenAway(error: unknown): { error: unknown } | undefined {
  return /Element is not attached to the DOM/.test((error as Error).message) ? undefined : { error }
}
