// Extracts the visible text of a page as phrases, each with its role and position.
import type { Page } from 'playwright-core'

/** One unit of visible content: a line of text, a button, or a field with its value. */
export interface Phrase {
  text: string
  /** its ARIA role, such as `text`, `heading`, `button`, `textbox` or `cell` */
  role: string
  /** the accessible name of a field or checkbox, even if it is not visible */
  name?: string
  /** its position; in a table, that of its cell */
  box: Box
  /** its position in the tree: the sibling index at each level */
  path: number[]
  /** Playwright's reference to the element that a click would hit, if it is interactive */
  ref?: string
  /** where a link leads */
  url?: string
  /** it is inside an alert or a status message */
  told?: Told
}

export type Told = 'alert' | 'status'
const liveRoles: readonly string[] = ['alert', 'status'] satisfies Told[]

export interface Box {
  x: number
  y: number
  width: number
  height: number
}

/** How far two boxes overlap vertically. Negative if there is a gap between them. */
export function sharedHeight(a: Box, b: Box): number {
  return Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y)
}

/** The page's phrases in document order. */
export async function phrasesOn(page: Page, options: { signal: AbortSignal; timeout: number }): Promise<Phrase[]> {
  // The accessibility tree has the visible content and its values. Mode `ai` adds boxes and references.
  const nodes = (await page.ariaSnapshotJSON({ ...options, mode: 'ai', boxes: true })) as Node[]
  return [...phrasesIn(nodes, { path: [] })]
}

/** An element of Playwright's ARIA snapshot. */
interface Node {
  role: string
  name?: string
  text?: string
  children?: (Node | string)[]
  box?: Box
  ref?: string
  url?: string
  placeholder?: string
  selected?: boolean
  disabled?: boolean
  /** `pointer` if the mouse cursor becomes a hand */
  cursor?: string
}

export const fields = ['textbox', 'searchbox', 'spinbutton', 'combobox']
/** Roles that have no visible text of their own. */
export const ticked = ['switch', 'checkbox', 'radio']
export const pressed = ['button', 'link', 'tab', 'menuitem', ...ticked]
const cells = ['cell', 'gridcell', 'columnheader', 'rowheader', 'definition']
/** Roles whose accessible name repeats their content. */
const namedByContent = [...cells, 'row', 'heading']

interface Around {
  path: number[]
  box?: Box
  /** it is inside a cell, and takes the cell's position */
  cell?: boolean
  /** the reference of the nearest clickable ancestor */
  hand?: string
  told?: Told
}

function* phrasesIn(children: (Node | string)[], around: Around): Generator<Phrase> {
  for (const [index, child] of children.entries()) {
    const node: Node = typeof child === 'string' ? { role: 'text', text: child } : child
    const { role, name = '', text = '', url } = node
    const path = [...around.path, index]
    const box = (around.cell ? around.box : (node.box ?? around.box)) ?? { x: 0, y: 0, width: 0, height: 0 }
    // Only the outermost element has `cursor`, so children such as menu entries inherit it.
    const hand = node.cursor === 'pointer' || around.hand ? (node.ref ?? around.hand) : undefined
    const ref = fields.includes(role) || pressed.includes(role) ? node.ref : hand
    const told = liveRoles.includes(role) ? (role as Told) : around.told
    const place = {
      role,
      box,
      path,
      ...(ref && !node.disabled ? { ref } : {}),
      ...(url ? { url } : {}),
      ...(told ? { told } : {}),
    }
    if (fields.includes(role)) yield { ...place, text: text || chosenIn(node), name: name || (node.placeholder ?? '') }
    else if (ticked.includes(role)) yield { ...place, text: '', name }
    else if (pressed.includes(role)) yield { ...place, text: textOf(node) }
    else {
      const cell = around.cell || cells.includes(role)
      const inside = [
        ...phrasesIn(node.children ?? [], { path, box, cell, ...(hand ? { hand } : {}), ...(told ? { told } : {}) }),
      ]
      // A group's name is shown above its content. An empty cell counts as a phrase too.
      const own = joined([inside.length > 0 && namedByContent.includes(role) ? '' : name, text])
      if (own !== '' || (cells.includes(role) && inside.length === 0)) yield { ...place, text: own }
      yield* inside
    }
  }
}

function chosenIn({ children = [] }: Node): string {
  return children.flatMap(child => (typeof child !== 'string' && child.selected ? [child.name ?? ''] : [])).join(', ')
}

/** The text of a button or link. An icon's name is used only if there is no other text. */
function textOf({ name = '', text, children = [] }: Node): string {
  if (text !== undefined) return text
  const words = children.map(child => {
    if (typeof child === 'string') return child
    return ['img', 'generic'].includes(child.role) && !child.children && !child.text ? '' : textOf(child)
  })
  return joined(words) || name || joined(children.map(child => (typeof child === 'string' ? child : textOf(child))))
}

export function joined(words: string[]): string {
  return words.filter(word => word !== '').join(' ')
}
