// Chooses an option from a drop-down list that a script draws: it opens the list, finds the one match, and closes it.
import type { ElementHandle } from 'playwright-core'
import { eventually, NotObserved } from '../../time/eventually.ts'
import { listed } from './display/choose.ts'
import type { Control } from './display/controls.ts'
import type { Display } from './display/display.ts'
import { elementOf, hasClass, isBox, isSelectWidget, widgetOf, type Part } from './display/parts.ts'
import { NotDone, type Limits } from './operate.ts'
import { hasRoomForMore, nextTop, scroll } from './scrolling.ts'

type Act = () => Promise<void>

interface Hands {
  limits: Limits
  look(): Promise<Display>
  /** acts, and waits for what the page fetches */
  answered(act: Act): Promise<void>
  /** the same, for an act that may change something */
  press(act: Act): Promise<void>
}

interface Option {
  part: Part
  text: string
  isChosen: boolean
}

/** How long a list may take to react, including a search that waits for further keys. */
const reactionMs = 2000

/** A field that only suggests values is none. Nor is one that can be typed into, if that is all that is wanted. */
export function isDropDown({ kind, part }: Control, onlyTypes: boolean): boolean {
  if (kind === 'select') return true
  if (part.marks?.attributes.role !== 'combobox' || part.marks.tag === 'select') return false
  const widget = widgetOf(part)
  if (!isSearchable(part)) return true
  return !onlyTypes && widget !== undefined && isSelectWidget(widget) && !hasClass(widget, /auto-?complete/)
}

/** Whether the closed list shows this option, by itself or among others. */
export function showsOption({ ref }: Part, value: string, { parts = [] }: Display): boolean {
  const own = parts.find(part => part.ref === ref)
  const widget = own && widgetOf(own)
  const texts = parts.filter(part => widget && part.around.includes(widget) && part.text !== undefined)
  return texts.some(({ text = '' }) => plain(text) === plain(value))
}

/** A list for several options keeps those that it has. Returns whether the closed list shows the option. */
export async function chooseOption({ part }: Control, value: string, hands: Hands): Promise<boolean> {
  const list = new DropDown(part, hands)
  await list.open()
  const option = await list.find(plain(value))
  if (!option.isChosen) await hands.press(() => withElement(option.part, element => element.click(hands.limits)))
  const isMarked = (display: Display): boolean =>
    list.optionsOn(display).some(({ text, isChosen }) => text === option.text && isChosen)
  const hasTaken = await list.comes(display => isMarked(display) || showsOption(part, value, display))
  await list.close()
  if (!hasTaken) throw new Error(`the list did not take the option ${JSON.stringify(value)}`)
  return showsOption(part, value, await hands.look())
}

class DropDown {
  readonly #part: Part
  readonly #hands: Hands
  /** the options of other lists */
  #others = new Set<string | undefined>()

  constructor(part: Part, hands: Hands) {
    this.#part = part
    this.#hands = hands
  }

  async open(): Promise<void> {
    const display = await this.#hands.look()
    if (this.#isOpen(display)) return
    this.#others = new Set(optionsOn(display).map(({ part }) => part.ref))
    await this.#toggle()
  }

  /** Escape might close a dialog too, and Tab might choose another option. */
  async close(): Promise<void> {
    await this.#hands.answered(() => withElement(this.#part, async field => field.evaluate(own => own.blur())))
    const isClosed = (display: Display): boolean => !this.#isOpen(display)
    if (this.#part.role === 'button' ? !isClosed(await this.#hands.look()) : !(await this.comes(isClosed)))
      await this.#toggle()
    await this.comes(display => this.optionsOn(display).length === 0)
  }

  optionsOn(display: Display): Option[] {
    return optionsOn(display).filter(({ part }) => !this.#others.has(part.ref))
  }

  /** Throws unless exactly one option has this text. */
  async find(value: string): Promise<Option> {
    const has = (display: Display): boolean => this.optionsOn(display).some(({ text }) => text === value)
    if (isSearchable(this.#part)) {
      await this.#type(value)
      // A list may search by something other than its texts.
      if (!(await this.comes(has))) await this.#type('')
    }
    await this.comes(display => this.optionsOn(display).length > 0, this.#hands.limits.timeout / 2)
    const all = await this.#scan()
    const [match, ...others] = all.filter(({ text }) => text === value)
    const called = `option ${JSON.stringify(value)}`
    const texts = all.map(({ text }) => text)
    if (!match) throw new Error(`there is no ${called}${listed(', only', texts, value)}`)
    if (others.length > 0) throw new Error(`the ${called} matches ${others.length + 1} times`)
    await match.reveal()
    const option = this.optionsOn(await this.#hands.look()).find(({ text }) => text === value)
    if (!option) throw new Error(`the ${called} has disappeared`)
    if (option.part.isDisabled || hasClass(option.part, /disabled$/)) throw new Error(`the ${called} is disabled`)
    return option
  }

  /** False if it does not happen in time. */
  async comes(holds: (display: Display) => boolean, withinMs = reactionMs): Promise<boolean> {
    const { look, limits } = this.#hands
    const poll = async () => ({ value: undefined, satisfied: holds(await look()), observed: 'not yet' })
    try {
      await eventually('the list reacts', poll, { within: `${withinMs}ms`, signal: limits.signal })
      return true
    } catch (error) {
      if (error instanceof NotObserved) return holds(await look())
      throw error
    }
  }

  /** All options, also of a list that draws only those in view. */
  async #scan(): Promise<{ text: string; reveal: Act }[]> {
    const display = await this.#hands.look()
    const options = this.optionsOn(display)
    const list = options[0]?.part.around.slice(0, 6).find(one => one.scroll)
    if (!list || !hasRoomForMore(list, display)) return options.map(({ text }) => ({ text, reveal: async () => {} }))
    const all: { text: string; reveal: Act }[] = []
    let last: string[] = []
    for (let y: number | undefined = 0; y !== undefined;) {
      const top = y
      const reveal = (): Promise<void> => this.#hands.answered(() => scroll(list, top))
      await reveal()
      const seen = await this.#hands.look()
      const texts = this.optionsOn(seen).map(({ text }) => text)
      all.push(...texts.slice(overlapOf(last, texts)).map(text => ({ text, reveal })))
      last = texts
      y = nextTop(list, seen, y)
    }
    return all
  }

  #isOpen({ parts = [] }: Display): boolean {
    return parts.find(({ ref }) => ref === this.#part.ref)?.marks?.attributes['aria-expanded'] === 'true'
  }

  /** At its edge, because its centre may have the cross that removes a chosen option. */
  #toggle(): Promise<void> {
    const widget = widgetOf(this.#part) ?? this.#part
    const position = { x: 3, y: widget.box.height / 2 }
    return this.#hands.answered(() =>
      withElement(widget, element => element.click({ ...this.#hands.limits, position })),
    )
  }

  #type(text: string): Promise<void> {
    return this.#hands.answered(() => withElement(this.#part, field => field.fill(text, this.#hands.limits)))
  }
}

function isSearchable({ role, marks, isUnseen }: Part): boolean {
  return role === 'field' && !isUnseen && marks?.attributes.readonly === undefined
}

function optionsOn({ parts = [] }: Display): Option[] {
  const isOption = (part: Part): boolean =>
    part.marks?.attributes.role === 'option' || hasClass(part, /-select-item-option$/)
  // A menu of PatternFly is a list only if its entries have boxes. Otherwise they are actions.
  const entryOf = (box: Part): Part[] => box.around.filter(({ marks }) => marks?.attributes.role === 'menuitem')
  const options = new Set([...parts.filter(isOption), ...parts.filter(isBox).flatMap(entryOf)])
  const contents = Map.groupBy(parts, ({ around }) => around.find(one => options.has(one)))
  return [...contents].flatMap(([part, inside]) => {
    if (!part || part.isUnseen) return []
    const texts = inside.filter(
      ({ role, around }) => role === 'text' && !around[1]?.isUnseen && !around[1]?.isDecoration,
    )
    const isChosen = inside.some(({ checked }) => checked === 'true') || hasClass(part, /-selected$/)
    return { part, text: plain(texts.map(({ text }) => text).join('')), isChosen }
  })
}

/** How many options at the start of a view ended the one before it. */
function overlapOf(before: string[], after: string[]): number {
  const start = before.findIndex((_, from) => before.slice(from).every((text, index) => text === after[index]))
  return start < 0 ? 0 : before.length - start
}

async function withElement(part: Part, act: (element: ElementHandle<HTMLElement>) => Promise<void>): Promise<void> {
  await using element = await elementOf(part)
  if (!element) throw new NotDone('the page keeps changing')
  await act(element)
}

function plain(text: string): string {
  return text.replaceAll(/\s+/g, ' ').trim()
}
