// Pairs the labels of a page with their values: in markup, in the rows of a table, and in a line of text.
import type { Field } from '../layout.ts'
import { textLayout } from '../text/layout.ts'
import { cellOf, nameIn, textIn, writtenBy } from './cells.ts'
import { cellsOf, isTable } from './grid.ts'
import { isList } from './lists.ts'
import { allIn, hasClass, isBlank, isBox, isField, linesIn, type Shown } from './shown.ts'
import { isLabel, type TablePart } from './table-parts.ts'

export interface Pair {
  label: Shown
  value: Shown[]
  doubt?: string
}

export type Labelled = Omit<Field, 'under'>

const longestLabel = 80

export function fieldOf({ label, value, doubt }: Pair): Labelled {
  // A form item may add a hint to its field.
  const control = onlyControlIn(value)
  const isWhole = control && !isBox(control) && control.attributes.role !== 'combobox'
  const cell = { ...cellOf(value), ...(isWhole && { text: textIn([control]) }), ...(doubt && { doubt }) }
  return { label: nameIn([label]), value: cell, lines: linesIn([label, ...value]) }
}

export function onlyControlIn(nodes: Shown[]): Shown | undefined {
  const controls = allIn(nodes, isTable).filter(node => isField(node) || isBox(node))
  return controls.length === 1 ? controls[0] : undefined
}

/** The pairs among the children of an element. */
export function pairsAmong(children: Shown[]): Pair[] {
  const nodes = children.filter(node => !isBlank(node))
  return nodes.flatMap((label, index): Pair[] => {
    const [next, after] = [nodes[index + 1], nodes[index + 2]]
    if (!next) return []
    if (isLabel(label) && isContent(next)) {
      let end = index + 2
      while (nodes[end]?.role === 'dd') end += 1
      return [{ label, value: nodes.slice(index + 1, end) }]
    }
    if (!endsInColon(label) || endsInColon(next) || isTable(next) || isList(next) || !isShort(next, 30)) return []
    if (textIn([next]).includes(': ')) return []
    const goesOn = after && !endsInColon(after) && textIn([after], ({ role }) => role === 'button') !== ''
    return [{ label, value: [next], ...(goesOn && { doubt: 'may go on in the next block' }) }]
  })
}

/** Labels beside their values, or above them in a Descriptions component. */
export function pairsInTable({ head, body }: TablePart): Pair[] {
  const [labels = [], values = []] = [head, body].map(rows => (rows.length === 1 && rows[0] ? cellsOf(rows[0]) : []))
  if (head.length > 0) {
    const isVertical = labels.every(isLabel) && labels.length === values.length
    return isVertical ? labels.map((label, index) => ({ label, value: values.slice(index, index + 1) })) : []
  }
  return body.map(cellsOf).flatMap(cells =>
    cells.flatMap((label, index): Pair[] => {
      const [value, after] = [cells[index + 1], cells[index + 2]]
      if (!value || !isShort(label) || isHeading(value) || nameIn([label]) === '') return []
      if (cells.length === 2 && !cells.some(isFrame)) return [{ label, value: [value] }]
      if (!isHeading(label)) return []
      const goesOn = after && !isHeading(after) && textIn([after]) !== ''
      return [{ label, value: [value], ...(goesOn && { doubt: 'goes on in the next cell' }) }]
    }),
  )
}

/** The fields of one line, such as `State: Active`, by the rules for a command's output. */
export function fieldsInLine(nodes: Shown[]): Labelled[] {
  let line = ''
  const spans = nodes.map(node => {
    const start = line.length
    line += writtenBy(node).replaceAll(/\s+/g, ' ')
    return { node, start, end: line.length }
  })
  if (!/[:：=]/.test(line)) return []
  const lines = linesIn(nodes)
  const text = line.replaceAll(/ +/g, ' ').trim()
  const labelEnd = line.search(/[:：=]/) + 1
  if (/^[^:：]+[:：]$/.test(text)) {
    const value = cellOf(spans.filter(({ start }) => start >= labelEnd).map(({ node }) => node))
    return value.isPicture || value.text !== '' ? [{ label: text.slice(0, -1).trim(), value, lines }] : []
  }
  const { fields } = textLayout(text)
  // The colour of one value must not be given to another.
  const after = cellOf(spans.filter(({ end }) => end > labelEnd).map(({ node }) => node))
  const marks = fields.length === 1 ? after : { isSecret: after.isSecret }
  return fields.map(({ label, value }) => ({ label, value: { ...marks, ...value }, lines }))
}

/** Whether a cell holds a whole part of the page, or a label together with its value. */
export function isFrame(cell: Shown): boolean {
  return allIn(cell.children).some(
    node => isTable(node) || /^h[12]$/.test(node.role) || hasClass(node, /descriptions.*label$/),
  )
}

function isHeading(cell: Shown): boolean {
  return cell.role === 'columnheader' || cell.attributes.role === 'rowheader' || isLabel(cell) || endsInColon(cell)
}

function isContent(node: Shown): boolean {
  return ['dd', 'definition'].includes(node.role) || hasClass(node, /(?:^|[-_])(?:content|control|value)$/)
}

function endsInColon(node: Shown): boolean {
  return node.isBlock === true && isShort(node) && /^[^:：]+[:：]$/.test(textIn([node]))
}

/** It stops early, because this is asked of every element. */
function isShort(node: Shown, mostNodes = 10): boolean {
  const open = [node]
  for (const { children, text = '' } of open) {
    if (open.length + children.length > mostNodes || text.trim().length > longestLabel) return false
    open.push(...children)
  }
  return true
}
