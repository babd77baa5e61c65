// Puts a page on the tape of a saved check: the steps that led to each state, and what the page showed there.
//
// A state is named by its way: `https://vip/ > click "Accounts"`. The login is no part of the ways that follow it, and a
// menu that opens under the pointer begins a new way. So a replay may visit the pages in another order.
import type { Page, Response } from 'playwright-core'
import { currentTape, isReplaying, missing, taped } from '../../tape.ts'
import { isSecretLabel } from '../../text/secret-labels.ts'
import { limited } from '../../time/deadline.ts'
import { readPage, Seen, type TextPattern } from './page-query.ts'
import { fields, type Phrase } from './phrases.ts'

/** The answer to a step. `shows` is the last look before the next step. */
export interface PageState {
  status?: number | undefined
  shows?: readonly Phrase[]
}

/** Names a step by what it meets on the page, so that other labels for the same control give the same name. */
export type Step = (seen: Seen) => string

const lookLimitMs = 3000
const trails = new WeakMap<Page, Trail>()

/** Undefined unless the page was opened while a check is saved or replayed. */
export function trailOf(page: Page): Trail | undefined {
  return trails.get(page)
}

/** Call it for a new page. Its loads and its mouse then go through the tape. */
export function follow(page: Page): void {
  if (!currentTape()) return
  const trail = new Trail(page)
  trails.set(page, trail)
  const { mouse } = page
  const [goto, move, click] = [page.goto.bind(page), mouse.move.bind(mouse), mouse.click.bind(mouse)]
  page.goto = (url, options) => (url === 'about:blank' ? goto(url, options) : trail.open(url, () => goto(url, options)))
  mouse.move = (x, y, options) => trail.point('hover', { x, y }, () => move(x, y, options))
  mouse.click = (x, y, options) => trail.point('click', { x, y }, () => click(x, y, options))
}

export function clicking(words: TextPattern, beside?: TextPattern): Step {
  return seen => `click ${nameIn(seen, words)}${beside === undefined ? '' : ` beside ${nameIn(seen, beside)}`}`
}

export function ticking(words: TextPattern, checked: boolean, beside?: TextPattern): Step {
  return seen => `${clicking(words, beside)(seen)} to ${checked ? 'tick' : 'clear'} it`
}

export function filling(label: TextPattern, value: string): Step {
  return seen => `fill ${JSON.stringify(seen.field(label)?.name || textIn(seen, label))} with "${value}"`
}

class Trail {
  readonly #page: Page
  #url = ''
  #way: string[] = []
  #state: PageState = {}
  #isInMenu = false
  /** a login form is being filled in */
  #hasPassword = false

  constructor(page: Page) {
    this.#page = page
  }

  async open(url: string, load: () => Promise<Response | null>): Promise<Response | null> {
    this.#url = url
    this.#way = [url]
    this.#isInMenu = this.#hasPassword = false
    let response: Response | null = null
    await this.#arrive(url, async () => ({ status: (response = await load())?.status() }))
    const { status } = this.#state
    return isReplaying() && status !== undefined ? ({ status: () => status } as Response) : response
  }

  async look(read: () => Promise<Seen>): Promise<Seen> {
    if (!isReplaying()) {
      const seen = await read()
      this.#state.shows = seen.phrases
      return seen
    }
    if (!this.#state.shows) throw missing(`look at the page ${this.#way.join(' > ')}`)
    return this.#seen
  }

  /** A step that fails is named by the page as it was then, which shows what it offers instead. */
  async take(step: Step, act: () => Promise<void>, { types = false } = {}): Promise<void> {
    const done = isReplaying() ? undefined : this.#glance().then(act)
    await done?.catch(() => this.#glance())
    const seen = this.#seen
    const way = [...this.#way, step(seen)]
    await this.#arrive(way.join(' > '), async () => done?.then(() => ({})) ?? {})
    this.#way = !types && this.#hasPassword ? [this.#url] : way
    this.#hasPassword = types && (this.#hasPassword || asksForPassword(seen))
    this.#isInMenu = false
  }

  /** Moving the pointer to where there is nothing is no step. */
  async point(how: 'hover' | 'click', at: { x: number; y: number }, act: () => Promise<void>): Promise<void> {
    const under = this.#seen.phrases.find(
      ({ box }) => Math.abs(box.x + box.width / 2 - at.x) <= 1 && Math.abs(box.y + box.height / 2 - at.y) <= 1,
    )
    if (how === 'hover' && !under) return act()
    const from = how === 'hover' && !this.#isInMenu ? [this.#url] : this.#way
    const way = [...from, `${how} ${under ? JSON.stringify(under.text) : `at ${at.x}, ${at.y}`}`]
    await this.#arrive(way.join(' > '), () => act().then(() => ({})))
    this.#way = way
    this.#isInMenu = true
  }

  get #seen(): Seen {
    return new Seen([...(this.#state.shows ?? [])])
  }

  async #arrive(way: string, go: () => Promise<PageState>): Promise<void> {
    this.#state = await taped(() => ({ at: 'the browser', ask: way }), go)
  }

  async #glance(): Promise<void> {
    using limit = limited(lookLimitMs)
    // A page that is being replaced keeps its last look.
    await this.look(() => readPage(this.#page, { signal: limit.signal, timeout: lookLimitMs })).catch(() => undefined)
  }
}

function asksForPassword({ phrases }: Seen): boolean {
  return phrases.some(
    ({ role, name }, place) => fields.includes(role) && isSecretLabel(name || (phrases[place - 1]?.text ?? '')),
  )
}

function nameIn(seen: Seen, words: TextPattern): string {
  return JSON.stringify(textIn(seen, words))
}

function textIn({ phrases }: Seen, words: TextPattern): string {
  return phrases.find(phrase => new Seen([phrase]).shows(words))?.text ?? String(words)
}
