// Follows the headings and card titles of a page, to say which sections contain a place.
import { nameIn } from './cells.ts'
import { numberIn } from './grid.ts'
import { allIn, hasClass, isButton, type Shown } from './shown.ts'

const components = 'card|panel|descriptions|modal(?:-box)?|dialog|drawer|list|collapse-item'
const component = new RegExp(`(?:^|-)(?:${components})$`)
const componentTitle = new RegExp(`(?:^|-)(?:${components}|table|collapse)[-_]+(?:head-)?(?:title|header|heading)$`)
const sections = ['section', 'article', 'aside', 'nav', 'navigation', 'fieldset', 'dialog', 'region', 'tabpanel']
/** Below `h6`. */
const titleLevel = 7
const longestTitle = 200

export class Outline {
  /** for each open section, its headings so far */
  readonly #sections: { level: number; text: string }[][] = [[]]

  /** Outermost first. */
  get titles(): string[] {
    return this.#sections.flat().map(({ text }) => text)
  }

  /** Headings that `visit` finds end with it. `title` stands above them. */
  within(title: string | undefined, visit: () => void): void {
    this.#sections.push(title ? [{ level: 0, text: title.slice(0, longestTitle) }] : [])
    visit()
    this.#sections.pop()
  }

  add(text: string, level = titleLevel): void {
    const own = this.#sections.at(-1) ?? []
    while ((own.at(-1)?.level ?? 0) >= level) own.pop()
    own.push({ level, text: text.slice(0, longestTitle) })
  }
}

export function isSection(node: Shown): boolean {
  return sections.includes(node.role) || hasClass(node, component)
}

/** Undefined unless the element is a heading or the title of a component. */
export function headingOf(node: Shown): { text: string; level: number } | undefined {
  const level = /^h[1-6]$/.test(node.role) ? Number(node.role[1]) : undefined
  const isTitle = ['legend', 'heading'].includes(node.role) || hasClass(node, componentTitle)
  if (level === undefined && !isTitle) return undefined
  const inside = allIn(node.children)
  if (inside.some(one => one.role === 'table' || /^h[1-6]$/.test(one.role) || hasClass(one, componentTitle)))
    return undefined
  // A card's header may go on with buttons.
  const texts = inside.filter(({ role, text }) => role === 'text' && text?.trim())
  const plain = new Set(allIn(node.children, isButton))
  const own = level === undefined ? texts.find(one => plain.has(one))?.parent : undefined
  const text = nameIn(own ? own.children.filter(child => !isButton(child) && !child.isBlock) : [node])
  return text === '' ? undefined : { text, level: level ?? numberIn(node, 'aria-level') ?? titleLevel }
}
