// Reads a part of a page as one value: its text, titles, classes and colours.
import type { Cell } from '../layout.ts'
import { allIn, classesOf, hasClass, isBox, isField, type Shown } from './shown.ts'

const placeholder = /^is-transparent$|select(?:ion)?-placeholder$/

/** `row` adds its own classes and colour, but not those of its other cells. */
export function cellOf(nodes: Shown[], row?: Shown): Cell {
  const inside = allIn(nodes, isInnerTable)
  const all = row ? [...inside, row] : inside
  const titles = distinct(inside.flatMap(titlesOf))
  const colours = distinct(all.flatMap(node => node.colours ?? []))
  // The arrow of an empty drop-down list is not its value.
  const hasField = inside.some(isField)
  const text = textIn(nodes) || (hasField ? '' : descriptionIn(inside))
  const isPicture = text === '' && !hasField && inside.some(node => node.role === 'image' || node.colours?.length)
  const doubt = inside.map(doubtAbout).find(Boolean)
  return {
    text,
    ...(doubt && { doubt }),
    ...(isPicture && { isPicture }),
    ...(inside.some(({ isSecret }) => isSecret) && { isSecret: true }),
    titles,
    classes: distinct(all.flatMap(classesOf)),
    ...(all.some(node => node.colours) && { colours: colours.filter(one => one !== 'grey' || colours.length === 1) }),
  }
}

/** With single spaces, and without the icons that only decorate it. */
export function textIn(nodes: Shown[], skips: (node: Shown) => boolean = () => false): string {
  return nodes
    .map(node => writtenBy(node, skips))
    .join('')
    .replaceAll(/\s+/g, ' ')
    .trim()
}

/** The text of a heading or label, without its icons, boxes, sort arrows, help mark, asterisk and colon. */
export function nameIn(nodes: Shown[]): string {
  const text = textIn(nodes, node => node.role === 'image' || isBox(node))
  return text.replaceAll(/^[*▲-◃↑↓↕⇅] ?|(?: ?[*:：▲-◃↑↓↕⇅]){1,3}$| \?$/gu, '')
}

/** Whether an icon's accessible name is only that of its shape, as `check-circle` is. */
export function isShapeName(description: string): boolean {
  return /^[a-z]+(?:-[a-z]+)*$/.test(description)
}

export function writtenBy(node: Shown, skips: (node: Shown) => boolean = () => false): string {
  if (skips(node) || isInnerTable(node) || hasClass(node, placeholder)) return ' '
  if (node.role === 'text') return node.text ?? ''
  if (node.role === 'image') return node.attributes.alt || node.text === '✘' ? ` ${node.text} ` : ' '
  if (node.text !== undefined) return ` ${node.text} `
  const text = node.children.map(child => writtenBy(child, skips)).join('')
  return node.isBlock || node.role === 'button' ? ` ${text} ` : text
}

function isInnerTable({ role }: Shown): boolean {
  return role === 'table'
}

function titlesOf({ role, attributes, text }: Shown): string[] {
  const { title, alt, 'aria-label': name } = attributes
  const names = [title, alt, title && name && isShapeName(name) ? undefined : name]
  return [...names, role === 'image' && !names.some(Boolean) ? text : undefined].flatMap(one => one?.trim() || [])
}

/** What the icons of a value without text say. */
function descriptionIn(nodes: Shown[]): string {
  if (!nodes.some(({ role }) => role === 'image')) return ''
  const tooltips = nodes.flatMap(({ attributes }) => attributes.title?.trim() || [])
  const names = tooltips.length > 0 ? tooltips : nodes.filter(({ role }) => role === 'image').flatMap(titlesOf)
  return distinct(names).join(' ').replaceAll(/\s+/g, ' ')
}

function doubtAbout({ role, children }: Shown): string | undefined {
  if (role === 'password') return 'is a password, which the page does not show'
  return children.some(isInnerTable) ? 'contains a table' : undefined
}

function distinct(names: string[]): string[] {
  return [...new Set(names)]
}
