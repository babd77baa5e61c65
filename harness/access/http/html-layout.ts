// The tables and fields of an HTML response, as far as they are known without its scripts and style sheets.
import { Parser } from 'htmlparser2'
import { layoutOf } from '../../values/html/paging.ts'
import { addTo, allIn, around, isBox, isField, type Shown } from '../../values/html/shown.ts'
import { nameIn } from '../../values/html/cells.ts'
import { structureOf } from '../../values/html/structure.ts'
import type { Layout } from '../../values/layout.ts'
import type { Readable } from '../../values/selection.ts'
import { isCrossIcon } from './cross-icons.ts'
import {
  hides,
  htmlText,
  isHtml,
  isInline,
  isStruck,
  placedLinesOf,
  selectedIn,
  shownBy,
  type List,
} from './html-text.ts'
import { moreRowsIn } from '../../values/html/more-rows.ts'

type Attributes = Record<string, string>

/** An open tag. Without a node, its content is not displayed. */
interface Open {
  node?: Shown
  depth: number
  /** where the next cell, row or group of rows belongs */
  row?: Open | undefined
  group?: Open | undefined
  table?: Open | undefined
}

/** No real page nests deeper. The limit keeps the time linear. */
const mostDepth = 150
const roles: Record<string, string> = {
  tr: 'row',
  td: 'cell',
  gridcell: 'cell',
  rowheader: 'cell',
  th: 'columnheader',
  grid: 'table',
  treegrid: 'table',
  br: 'break',
  img: 'image',
  svg: 'image',
  select: 'list',
  textarea: 'field',
  list: 'ul',
}

/** A response as selectors read it. */
export function readableOf({
  body,
  headers,
}: {
  body: string
  headers: { 'content-type'?: string | undefined }
}): Readable {
  return isHtml(body, headers['content-type'])
    ? { text: htmlText(body).text, layout: htmlLayout(body), markup: body }
    : { text: body }
}

/** It has no colours. A table that has further pages has a doubt. With its `url`, it has all signs of more rows. */
export function htmlLayout(html: string, url?: string): Layout {
  const root = treeOf(html)
  if (!root) return { tables: [], fields: [] }
  const all = allIn([root])
  addLabels(all)
  // Only the style sheet knows what such an element draws.
  for (const node of all)
    if (['i', 'span'].includes(node.role) && node.children.length === 0 && isStyled(node))
      Object.assign(node, { role: 'image', text: isCrossIcon(node.attributes.class ?? '') ? '✘' : '' })
  const structure = structureOf(root)
  const layout = layoutOf(structure, 'has further pages, which only `page` reads')
  return url === undefined ? layout : { ...layout, ...moreRowsIn(structure, url) }
}

function treeOf(html: string): Shown | undefined {
  const root: Shown = { role: 'body', parent: undefined, children: [], attributes: {}, isBlock: true }
  const placed = placedLinesOf(html)
  const hidden = hiddenClassesIn(html)
  const open: Open[] = [{ node: root, depth: 0 }]
  let at = 0
  let isTooDeep = false
  let list: (List & { node: Shown }) | undefined
  const linesHere = (): string[] => {
    while ((placed[at + 1]?.start ?? Infinity) <= parser.startIndex) at += 1
    return placed[at]?.lines ?? []
  }
  const parser: Parser = new Parser({
    onopentag(name, attributes) {
      const last = open.at(-1) ?? { depth: 0 }
      const outer = outerOf(name, last) ?? last
      const own: Open = { depth: outer.depth + 1, row: outer.row, group: outer.group, table: outer.table }
      open.push(own)
      if (name === 'table') own.table = own
      if (name === 'tr') own.row = own
      if (['table', 'thead', 'tbody', 'tfoot'].includes(name)) Object.assign(own, { group: own, row: undefined })
      isTooDeep ||= own.depth > mostDepth
      if (isTooDeep) return parser.pause()
      if (name === 'option') list?.options.push({ text: '', attributes })
      if (outer.node && isStruck(name, attributes)) outer.node.hasStruck = true
      if (!outer.node || outer.node.text !== undefined || name === 'head' || hides(name, attributes)) return
      if (attributes.class?.split(/\s+/).some(one => hidden.has(`.${one}`) || hidden.has(`${name}.${one}`))) return
      const node = (own.node = addTo(outer.node, elementOf(name, attributes, outer.node)))
      if (node.text !== undefined) node.lines = linesHere()
      if (name === 'select') list = { node, attributes, options: [] }
    },
    ontext(text) {
      const { node } = open.at(-1) ?? {}
      const option = list?.options.at(-1)
      if (option) option.text += text
      else if (node?.role === 'field') node.text += text
      else if (node && node.text === undefined) addText(node, text, linesHere())
    },
    onclosetag(name) {
      if (name === 'select' && list) {
        Object.assign(list.node, { text: selectedIn(list), options: list.options.map(({ text }) => text.trim()) })
        list = undefined
      }
      open.pop()
    },
  })
  parser.end(html)
  return isTooDeep ? undefined : root
}

/** A browser ends the open elements of a cell at the next part of its table. */
function outerOf(name: string, { row, group, table }: Open): Open | undefined {
  if (name === 'td' || name === 'th') return row
  if (name === 'tr') return group
  return ['thead', 'tbody', 'tfoot'].includes(name) ? table : undefined
}

/** The selectors such as `div.tips` that the page's own styles hide, unless the mouse is there. */
function hiddenClassesIn(html: string): Set<string> {
  const sheets = html.split(/<style\b/i).slice(1)
  const rules = sheets.flatMap(sheet =>
    sheet
      .slice(sheet.indexOf('>') + 1)
      .split(/<\/style|@media/i, 1)
      .flatMap(css => css.split('}')),
  )
  const uses = rules.flatMap(rule => {
    const [selectors = '', style = ''] = rule.split('{')
    return selectors.split(',').map(selector => ({ selector: selector.trim(), isHidden: hides('', { style }) }))
  })
  const others = uses.filter(({ selector, isHidden }) => !isHidden && !selector.includes(':hover'))
  const shown = new Set(others.flatMap(({ selector }) => selector.match(/\.[\w-]+/g) ?? []))
  const simple = uses.filter(({ selector, isHidden }) => isHidden && /^\w*\.[\w-]+$/.test(selector))
  return new Set(simple.flatMap(({ selector }) => (shown.has(selector.slice(selector.indexOf('.'))) ? [] : selector)))
}

/** The parser gives an entity as a text of its own. */
function addText(parent: Shown, text: string, lines: string[]): void {
  const last = parent.children.at(-1)
  if (last?.role === 'text') last.text += text
  else addTo(parent, { role: 'text', text, lines, attributes: {}, isBold: parent.isBold ?? false })
}

function elementOf(name: string, attributes: Attributes, parent: Shown): Omit<Shown, 'parent' | 'children'> {
  const role = roleOf(name, attributes)
  const own = {
    role,
    attributes,
    isBlock: !isInline(name) && name !== 'svg',
    isBold: parent.isBold === true || name === 'b' || name === 'strong',
    isDisabled: 'disabled' in attributes || attributes['aria-disabled'] === 'true',
  }
  if (role === 'switch' && name !== 'input')
    return { ...own, text: attributes['aria-checked'] === 'true' ? '[x]' : '[ ]' }
  const isLeaf = ['input', 'select', 'textarea'].includes(name) || role === 'image'
  return isLeaf ? { ...own, text: shownBy(name, { ...attributes, placeholder: '' }) } : own
}

function roleOf(name: string, { type = '', role, href }: Attributes): string {
  if (name === 'a' && href !== undefined) return 'link'
  if (name === 'input' && ['checkbox', 'radio', 'password'].includes(type)) return type
  if (name === 'input') return ['submit', 'button', 'reset', 'image', 'file'].includes(type) ? 'button' : 'field'
  const known = !role || ['none', 'presentation', 'combobox', 'text'].includes(role) ? name : role
  return Object.hasOwn(roles, known) ? (roles[known] ?? known) : known
}

function addLabels(all: Shown[]): void {
  const labels = new Map(all.filter(({ role }) => role === 'label').map(label => [label.attributes.for, label]))
  const names = new Map<Shown, string>()
  for (const node of all.filter(one => isField(one) || isBox(one))) {
    const { id, 'aria-label': name } = node.attributes
    const label = (id && labels.get(id)) || around(node).find(({ role }) => role === 'label')
    if (label && !names.has(label)) names.set(label, nameIn(label.children.filter(child => !isField(child))))
    node.label = label ? names.get(label) : name
  }
}

function isStyled({ attributes }: Shown): boolean {
  return ['class', 'style', 'title', 'aria-label'].some(name => attributes[name])
}
