// Operates a web page as a person does: waits for visible text, fills in fields by label, and presses buttons by text.
import type { Page, Request } from 'playwright-core'
import { milliseconds, type Duration } from '../../time/duration.ts'
import { eventually, NotObserved } from '../../time/eventually.ts'
import type { Phrase } from './phrases.ts'
import { notePage } from './picture.ts'
import { wordsOf } from './secrets-on-page.ts'
import { readPage, type Seen, type TextPattern } from './page-query.ts'
import { Dialogs } from './dialogs.ts'
import { choose, matching, type Wanted } from './display/choose.ts'
import { displayOf, type Display } from './display/display.ts'
import { maskedTextOf } from './display/text.ts'
import { click, enterValue, leaveField, NotDone, submitsOnEnter, type Found, type Limits } from './operate.ts'
import { elementOf } from './display/parts.ts'
import { messageOf } from '../../text/error-text.ts'
import { chooseOption, isDropDown } from './drop-down.ts'
import { Entries } from './entries.ts'
import { clicking, filling, ticking, trailOf, type Step } from './trail.ts'
import { isReplaying, missing } from '../../tape.ts'

interface FillOptions {
  enter?: boolean
  /** a later click chooses among the options that the text has left */
  onlyTypes?: boolean
}

export class PageReader {
  readonly #page: Page
  readonly #within: Duration
  readonly #entries = new Entries()
  #presses = 0

  /** `within` is the timeout of every wait and action. */
  constructor(page: Page, { within }: { within: Duration }) {
    this.#page = page
    this.#within = within
  }

  /** How many clicks, selections and presses of Enter it has begun. */
  get presses(): number {
    return this.#presses
  }

  /** A reader of the same page with another timeout. */
  within(within: Duration): PageReader {
    return new PageReader(this.#page, { within })
  }

  /** Reads the page as it is now. */
  async look(signal: AbortSignal): Promise<Seen> {
    const read = (): Promise<Seen> => readPage(this.#page, { signal, timeout: milliseconds(this.#within) })
    const seen = await (trailOf(this.#page)?.look(read) ?? read())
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

  /** Waits until the displayed page meets a condition, and returns it. Rejects with `NotObserved`. */
  async untilDisplayed(what: string, holds: (display: Display) => boolean, signal: AbortSignal): Promise<Display> {
    const { value } = await eventually(
      what,
      async signal => {
        const value = await this.#display(signal)
        return { value, satisfied: holds(value), observed: 'not yet' }
      },
      { within: this.#within, signal },
    )
    return value
  }

  /** Fills in the one field, or selects from the one list, that has this label. Optionally presses Enter. */
  fill(label: TextPattern, value: string, signal: AbortSignal, options: FillOptions = {}): Promise<void> {
    const fill = (): Promise<void> => this.#fill(label, value, signal, options)
    return this.#taking(filling(label, value), fill, { types: !options.enter })
  }

  async #fill(label: TextPattern, value: string, signal: AbortSignal, options: FillOptions): Promise<void> {
    const { enter = false, onlyTypes = enter } = options
    const wanted: Wanted = { action: 'fill', name: label }
    await this.#actOn(
      wanted,
      async (found, limits) => {
        if (found.control && isDropDown(found.control, onlyTypes)) {
          const isShown = await chooseOption(found.control, value, {
            limits,
            look: () => this.untilDisplayed('the page can be read', () => true, signal),
            answered: act => this.awaitingAnswers(act, signal),
            press: act => this.#pressing(act, signal),
          })
          if (isShown) this.#entries.add(wanted, found.control, value, { isOption: true })
          return
        }
        await this.awaitingAnswers(() => enterValue(found.element, value, limits), signal)
        if (found.control?.part.role === 'list') this.#presses += 1
        this.#entries.add(wanted, found.control, value)
        if (enter && (await submitsOnEnter(found))) await this.awaitingAnswers(() => leaveField(found), signal)
        await this.#entries.verify(await this.untilDisplayed('the page can be read', () => true, signal))
        if (!enter) return
        await this.#pressing(() => found.element.press('Enter', limits), signal)
        this.#entries.clear()
      },
      signal,
    )
  }

  /** Clicks the one button, link or menu entry with this name. If there are several, `beside` selects the row. */
  press(words: TextPattern, signal: AbortSignal, where: { beside?: TextPattern } = {}): Promise<void> {
    return this.#taking(clicking(words, where.beside), () => this.#press(words, signal, where))
  }

  async #press(words: TextPattern, signal: AbortSignal, where: { beside?: TextPattern }): Promise<void> {
    await this.#actOn(
      { action: 'click', name: words, ...where },
      async (found, limits) => {
        const { display, control } = found
        if (display) await this.#entries.verify(display, control?.kind === 'box' ? undefined : control)
        await this.#click(found, limits)
      },
      signal,
    )
  }

  /** Like `press`, for an element that its text does not identify. */
  async pressFound(called: string, find: (seen: Seen) => Phrase | undefined, signal: AbortSignal): Promise<void> {
    const locate = async (signal: AbortSignal): Promise<Found> => {
      const ref = find(await this.look(signal))?.ref
      // `aria-ref` is an internal selector of Playwright; a test verifies that it still works.
      const element = ref === undefined ? null : await this.#page.$(`aria-ref=${ref}`)
      if (!element) throw new Error(`there is no ${called} to press`)
      return { element }
    }
    const step: Step = seen => `click ${JSON.stringify(find(seen)?.text ?? called)}`
    await this.#taking(step, () => this.#act(locate, this.#click, signal))
  }

  /** Accepts one expected question of the browser while `act` runs. Any other is declined, and rejects. */
  async confirming(isExpected: (question: string) => boolean, act: () => Promise<void>): Promise<void> {
    using dialogs = new Dialogs(this.#page)
    dialogs.expect(isExpected)
    await act()
    dialogs.throwIfDeclined()
  }

  /** Checks, or clears, the one checkbox, radio button or switch that has this label, or is in the row of this name. */
  tick(name: TextPattern, signal: AbortSignal, checked = true, where: { beside?: TextPattern } = {}): Promise<void> {
    return this.#taking(ticking(name, checked, where.beside), () => this.#tick(name, signal, checked, where))
  }

  async #tick(
    name: TextPattern,
    signal: AbortSignal,
    checked: boolean,
    where: { beside?: TextPattern },
  ): Promise<void> {
    const wanted: Wanted = { action: 'tick', name, ...where }
    await this.#actOn(
      wanted,
      async (found, limits) => {
        if (found.control?.part.checked !== String(checked)) await this.#click(found, limits)
        this.#entries.add(wanted, found.control, checked)
      },
      signal,
    )
    await this.untilDisplayed(
      `${String(name)} is ${checked ? 'ticked' : 'cleared'}`,
      display => matching(wanted, display).every(({ part }) => part.checked === String(checked)),
      signal,
    )
  }

  /** Acts, and waits until its requests are answered and rendered, so that the next action hits the new page. */
  async awaitingAnswers(act: () => Promise<void>, signal: AbortSignal): Promise<void> {
    const underWay = new Set<Request>()
    const begins = (request: Request): void => {
      if (['xhr', 'fetch', 'document'].includes(request.resourceType())) underWay.add(request)
    }
    const ends = (request: Request): void => void underWay.delete(request)
    const drawn = (): Promise<void> =>
      // This fails if the page is being replaced, which needs no wait.
      this.#page.evaluate(() => new Promise<void>(done => requestAnimationFrame(() => done()))).catch(() => undefined)
    this.#page.on('request', begins).on('requestfinished', ends).on('requestfailed', ends)
    try {
      await act()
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
      this.#page.off('request', begins).off('requestfinished', ends).off('requestfailed', ends)
    }
  }

  #taking(step: Step, act: () => Promise<void>, options?: { types: boolean }): Promise<void> {
    return trailOf(this.#page)?.take(step, act, options) ?? act()
  }

  readonly #click = async (found: Found, limits: Limits): Promise<void> => {
    await this.#pressing(() => click(found, limits), limits.signal)
    // A button may send the form and empty it, and a suggestion replaces what was typed.
    if (found.control?.kind !== 'box' || this.#entries.suggests(found.control)) this.#entries.clear()
  }

  #pressing(press: () => Promise<void>, signal: AbortSignal): Promise<void> {
    this.#presses += 1
    return this.awaitingAnswers(press, signal)
  }

  async #display(signal: AbortSignal): Promise<Display> {
    if (isReplaying()) throw missing('layout of this page')
    const display = await displayOf(this.#page, signal)
    notePage(this.#page, () => maskedTextOf(display))
    return display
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

  #actOn(wanted: Wanted, act: Act, signal: AbortSignal): Promise<void> {
    const locate = async (signal: AbortSignal): Promise<Found> => {
      const control = choose(wanted, await this.#display(signal))
      const element = await elementOf(control.target)
      if (!element) throw new NotDone('the page keeps changing')
      const sendsEntries = wanted.action === 'click' && !this.#entries.isEmpty
      if (sendsEntries && !this.#entries.suggests(control))
        await this.awaitingAnswers(() => leaveField({ element }), signal)
      if (wanted.beside !== undefined || wanted.action === 'tick' || sendsEntries) {
        // While a spinner covers a list, the list may give this element to another row.
        await click({ element, control }, { signal, timeout: milliseconds(this.#within), trial: true })
        const display = await this.#display(signal)
        if (choose(wanted, display).part.ref !== control.part.ref) throw new NotDone('the page keeps changing')
        return { element, control, display }
      }
      return { element, control }
    }
    return this.#act(locate, act, signal).catch((error: unknown) => {
      // The caller gives this form up, and may use the reader for another.
      this.#entries.clear()
      throw error
    })
  }

  /** Waits for an element, and acts on it. An action that has begun is never repeated. */
  async #act(locate: (signal: AbortSignal) => Promise<Found>, act: Act, signal: AbortSignal): Promise<void> {
    const limits = { signal, timeout: milliseconds(this.#within) }
    let outcome: { error?: unknown } | undefined
    await eventually(
      'the action is possible',
      async looking => {
        outcome = await act(await locate(looking), limits).then(() => ({}), unlessNotDone)
        return { value: undefined, satisfied: true, observed: 'done' }
      },
      { within: this.#within, signal },
    ).catch((error: unknown) => {
      if (!(error instanceof NotObserved)) throw error
      // An action that ended late has still happened.
      if (!outcome) throw new NotObserved(messageOf(error.cause), [], undefined)
    })
    if (outcome?.error !== undefined) throw outcome.error
  }
}

type Act = (found: Found, limits: Limits) => Promise<void>

/** The redirects that a browser follows automatically (RFC 9110, 15.4). */
const redirects = [301, 302, 303, 307, 308]
/** Rendering a response normally takes about 50 ms. */
const drawnWithin: Duration = '2s'

/** Whether this is a state-changing request, or a redirect from one. */
function changes(request: Request): boolean {
  const from = request.redirectedFrom()
  return from ? changes(from) : !['GET', 'HEAD', 'OPTIONS'].includes(request.method())
}

/** Throws if nothing was done, as when a re-render detached the element, so that it is looked up again. */
function unlessNotDone(error: unknown): { error: unknown } {
  if (error instanceof NotDone || /Element is not attached to the DOM/.test((error as Error).message)) throw error
  return { error }
}
