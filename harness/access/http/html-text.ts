// The text that an HTML response displays, as far as that is known without its scripts and style sheets.
import { Parser } from 'htmlparser2'
import { isCrossIcon } from './cross-icons.ts'
import { linesOfRow } from './row-lines.ts'

export interface HtmlText {
  /** a table row is one line, a field shows its value, and a checkbox is `[x]` or `[ ]` */
  text: string
  /** each empty checkbox with its label */
  unchecked: string[]
}

const undisplayed = new Set(['script', 'style', 'template', 'datalist'])
/** These tags may stand inside a word. */
const joining = new Set('a abbr b code em font i mark small span strong sub sup tt u wbr'.split(' '))
/** These tags separate words, but start no new line. */
const spacing = new Set('label input select option button img'.split(' '))

/** Many servers call their JSON or plain text HTML, and some send HTML without a type. */
export function isHtml(body: string, contentType = ''): boolean {
  const isDeclared = contentType.includes('html') || (contentType === '' && /<(?:html|body|p|div|h1)\b/i.test(body))
  return isDeclared && /<[a-z!]/i.test(body) && !/^\s*[[{]/.test(body)
}

/** Whether a text or a pattern is written for the source code, because it has a part of a tag or an entity. */
export function hasMarkup(written: string): boolean {
  return /(?<!\(\?)<\\?[a-z/!]|\w=["']|&\w+;|>\S*</i.test(written)
}

/** Unicode reserves these characters for a program's own use. They mark where the parts of a row begin. */
const [cellMark, lineMark, entryMark] = ['\uFDD0', '\uFDD1', '\uFDD2']

export function htmlText(html: string): HtmlText {
  const lines = placedLinesOf(html).flatMap(one => one.lines)
  return { text: lines.join('\n'), unchecked: lines.flatMap(uncheckedIn) }
}

export function isInline(name: string): boolean {
  return joining.has(name) || spacing.has(name)
}

/** The lines of each paragraph or row, with its place in the HTML. */
export function placedLinesOf(html: string): { start: number; lines: string[] }[] {
  const open: { isHidden: boolean; isInRow: boolean; keepsLines: boolean; isClickable: boolean }[] = []
  let text = ''
  const starts = [0]
  let list: List | undefined
  const add = (part: string): void => {
    text += part
    for (const _ of part.matchAll(/\n/g)) starts.push(parser.startIndex)
  }
  const border = (name: string): string => {
    if (joining.has(name)) return ''
    if (name === 'td' || name === 'th') return cellMark
    if (spacing.has(name)) return ' '
    if (name === 'tr' || !open.at(-1)?.isInRow) return '\n'
    return name === 'li' ? entryMark : lineMark
  }
  const parser: Parser = new Parser({
    onopentag(name, attributes) {
      const { isHidden = false, isInRow = false, keepsLines = false, isClickable = false } = open.at(-1) ?? {}
      const own = {
        isHidden: isHidden || hides(name, attributes),
        isInRow: isInRow || name === 'tr',
        keepsLines: keepsLines || name === 'pre',
        isClickable: isClickable || name === 'a' || name === 'button' || 'onclick' in attributes,
      }
      if (name === 'option') list?.options.push({ text: '', attributes })
      else if (!own.isHidden && !list) {
        // In a table, a cross may be the value of any column.
        const isCross = !own.isClickable && !isInRow && isCrossIcon(`${attributes.class} ${attributes.src}`)
        add(border(name) + (shownBy(name, attributes) || (isCross ? ' ✘ ' : '')))
        if (name === 'select') list = { options: [], attributes }
      }
      open.push(own)
    },
    ontext(part) {
      const { isHidden, keepsLines } = open.at(-1) ?? {}
      const option = list?.options.at(-1)
      if (option) option.text += part
      else if (!isHidden) add(keepsLines ? part : part.replaceAll(/\s+/g, ' '))
    },
    onclosetag(name) {
      if (name === 'select' && list) {
        add(selectedIn(list))
        list = undefined
      }
      if (!open.pop()?.isHidden && !list) add(border(name))
    },
  })
  parser.end(html)
  return text.split('\n').map((row, index) => ({
    start: starts[index] ?? 0,
    lines: divided(row).flatMap(line => line.replaceAll(/ +/g, ' ').trim() || []),
  }))
}

export interface List {
  attributes: Record<string, string>
  options: { text: string; attributes: Record<string, string> }[]
}

/** A drop-down list without a selected option shows the first that is enabled. */
export function selectedIn({ attributes: { multiple, size }, options }: List): string {
  const selected = options.filter(({ attributes }) => 'selected' in attributes)
  const usual = Number(size) > 1 ? undefined : options.find(({ attributes }) => !('disabled' in attributes))
  const shown = multiple === undefined ? [selected.at(-1) ?? usual] : selected
  return shown.map(option => option?.text.replaceAll(/\s+/g, ' ').trim()).join(', ')
}

function divided(row: string): string[] {
  const cells = row.split(cellMark).map(cell => {
    const [before = '', ...entries] = cell.split(entryMark).map(entry => entry.replaceAll(lineMark, ' '))
    const items = entries.length > 0 ? [before, ...entries] : cell.split(lineMark)
    return { items: items.filter(item => item.trim() !== ''), isList: entries.length > 0 && before.trim() === '' }
  })
  return linesOfRow(cells, item => item).map(items => items.join(' '))
}

/** Labels follow their boxes if the line begins with a box or a caption. Otherwise, either side may be the label. */
function uncheckedIn(line: string): string[] {
  const parts = line.split(/(\[[ x]\])/)
  const [first = '', , second = ''] = parts
  const precede = parts.at(-1) === ''
  const follow = first === '' || (!precede && parts.length > 3 && first.endsWith(': ') && !second.endsWith(': '))
  let shared = ''
  return parts
    .flatMap((part, index) => {
      if (part !== '[ ]') return []
      const before = follow || parts[index - 1] === shared ? '' : parts[index - 1]
      shared = precede && !follow ? '' : (parts[index + 1] ?? '')
      return `${before}${part}${shared}`.trim()
    })
    .filter(piece => piece !== '[ ]')
}

export function hides(name: string, { hidden, style = '', type, open }: Record<string, string>): boolean {
  if (undisplayed.has(name) || hidden !== undefined || type === 'hidden' || isStruck(name, { style })) return true
  return (name === 'dialog' && open === undefined) || /display\s*:\s*none|visibility\s*:\s*hidden/i.test(style)
}

export function isStruck(name: string, { style = '' }: Record<string, string>): boolean {
  return ['s', 'del', 'strike'].includes(name) || /line-through/i.test(style)
}

export function shownBy(
  name: string,
  { type, checked, value, placeholder = '', alt = '' }: Record<string, string>,
): string {
  if (name !== 'input') return alt
  if (type === 'checkbox' || type === 'radio') return checked === undefined ? '[ ]' : '[x]'
  return (type !== 'password' && value) || placeholder
}
