// What a person does on a page: waits for something to be seen, fills fields in by their labels, presses what has a word
// on it.
import type { ElementHandle, Page, Request } from 'playwright-core'
import { milliseconds, type Duration } from '../time/duration.ts'
import { eventually, NotObserved } from '../time/eventually.ts'
import type { Phrase } from './phrases.ts'
import { notePage } from './picture.ts'
import { wordsOf } from './secrets-on-page.ts'
import { readPage, type Seen, type TextPattern } from './seen.ts'

export class PageReader {
  readonly #page: Page
  readonly #within: Duration

  /** Everything on the page is waited for, for so long. */
  constructor(page: Page, { within }: { within: Duration }) {
    this.#page = page
    this.#within = within
  }

  /** The page as it is now. */
  async look(signal: AbortSignal): Promise<Seen> {
    const seen = await readPage(this.#page, { signal, timeout: milliseconds(this.#within) })
    notePage(this.#page, () => wordsOf(seen))
    return seen
  }

  /** Waits until something is found on the page, and returns it. Rejects with NotObserved, which says what was seen. */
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

  /** Types into the field, or chooses from the list, that stands beside or below this label; then perhaps Enter. */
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

  /** Clicks on the button, the link or the entry of a menu that bears these words; of several, on that line. */
  async press(words: TextPattern, signal: AbortSignal, where: { beside?: TextPattern } = {}): Promise<void> {
    await this.#act(
      `${String(words)} to press`,
      seen => seen.button(words, where),
      async (button, options) => {
        const answered = this.#answersTo()
        await button.click(options)
        await answered(signal)
      },
      signal,
    )
  }

  /** Chooses the line that these words stand on, among several on the page. */
  async tick(beside: TextPattern, signal: AbortSignal): Promise<void> {
    await this.#act(
      `something to tick beside ${String(beside)}`,
      seen => seen.tick(beside),
      (box, options) => box.check(options),
      signal,
    )
  }

  /**
   * What is asked for from now on: the function that it returns waits until all of it has been answered, and shown. Who
   * went on before that would do the next thing on the page of before.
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
        // A page that is being replaced draws nothing more.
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
        // Some applications always have a question open.
        if (!(error instanceof NotObserved)) throw error
      } finally {
        for (const [event, listener] of Object.entries(events)) this.#page.off(event as 'request', listener)
      }
    }
  }

  /**
   * Presses what sends something, and waits for the server's answer, and for the page to show that it has come. What it
   * shows then. A form that the browser dropped is not sent again, for it might do twice what it does.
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
    // The one that comes second ends with its limit, and nobody waits for it.
    for (const wait of [answered, lost]) wait.catch(() => undefined)
    await this.press(words, signal, where)
    const first = await Promise.race([answered, lost])
    if ('failure' in first) throw new Error(first.failure()?.errorText ?? 'what was sent was not answered')
    let seen = before
    await eventually(
      'the page shows an answer',
      async signal => {
        seen = await this.look(signal)
        return { value: seen, satisfied: !seen.says(before), observed: seen.headline() }
      },
      { within: drawnWithin, signal },
    ).catch((error: unknown) => {
      // It may have nothing to say.
      if (!(error instanceof NotObserved)) throw error
    })
    return seen
  }

  /** Once: what was begun is not tried again, for it might do twice what it does. */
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
        // Playwright finds what it has referred to by this selector of its own; the test shows that it still does.
        const element = ref === undefined ? null : await this.#page.$(`aria-ref=${ref}`)
        return element ? act(element, options).then(() => ({}), unlessTakenAway) : undefined
      },
      signal,
    )
    if (error !== undefined) throw error
  }
}

/** RFC 9110, 15.4: those that a browser follows by itself. */
const redirects = [301, 302, 303, 307, 308]
/** A page that has its answer needs some 50 ms to show it. */
const drawnWithin: Duration = '2s'

/** What a form or a program of the page sends to change something, or what its answer led to. */
function changes(request: Request): boolean {
  const from = request.redirectedFrom()
  return from ? changes(from) : !['GET', 'HEAD', 'OPTIONS'].includes(request.method())
}

/** A page that draws itself anew takes an element away before anything was done with it: the new one is as good. */
function unlessTakenAway(error: unknown): { error: unknown } | undefined {
  return /Element is not attached to the DOM/.test((error as Error).message) ? undefined : { error }
}
