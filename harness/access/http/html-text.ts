// The text that an HTML response displays, as far as that is known without its scripts and style sheets.
import { Parser } from 'htmlparser2'

export interface HtmlText {
  /** a table row is one line, a field shows its value, and a checkbox is `[x]` or `[ ]` */
  text: string
  /** each empty checkbox with its label */
  unchecked: string[]
}

const undisplayed = new Set(['script', 'style', 'template', 'datalist'])
/** These tags may stand inside a word. */
const joining = new Set('a abbr b code em font i mark s small span strong sub sup tt u wbr'.split(' '))
/** These tags separate words, but start no new line. */
const spacing = new Set('td th label input select option button img'.split(' '))

/** Many servers call their JSON or plain text HTML, and some send HTML without a type. */
export function isHtml(body: string, contentType = ''): boolean {
  const isDeclared = contentType.includes('html') || (contentType === '' && /<(?:html|body|p|div|h1)\b/i.test(body))
  return isDeclared && /<[a-z!]/i.test(body) && !/^\s*[[{]/.test(body)
}

/** Whether a text or a pattern is written for the source code, because it has a part of a tag or an entity. */
export function hasMarkup(written: string): boolean {
  return /(?<!\(\?)<\\?[a-z/!]|\w=["']|&\w+;|>\S*</i.test(written)
}

export function htmlText(html: string): HtmlText {
  const open: { isHidden: boolean; isInRow: boolean; keepsLines: boolean }[] = []
  let text = ''
  const border = (name: string): string => {
    if (joining.has(name)) return ''
    return name !== 'tr' && (spacing.has(name) || open.at(-1)?.isInRow) ? ' ' : '\n'
  }
  new Parser({
    onopentag(name, attributes) {
      const { isHidden = false, isInRow = false, keepsLines = false } = open.at(-1) ?? {}
      const isShown = !isHidden && !hides(name, attributes)
      if (isShown) text += border(name) + shownBy(name, attributes)
      open.push({ isHidden: !isShown, isInRow: isInRow || name === 'tr', keepsLines: keepsLines || name === 'pre' })
    },
    ontext(part) {
      const { isHidden, keepsLines } = open.at(-1) ?? {}
      if (!isHidden) text += keepsLines ? part : part.replaceAll(/\s+/g, ' ')
    },
    onclosetag(name) {
      if (!open.pop()?.isHidden) text += border(name)
    },
  }).end(html)
  const lines = text.split('\n').flatMap(line => line.replaceAll(/ +/g, ' ').trim() || [])
  return { text: lines.join('\n'), unchecked: lines.flatMap(line => line.match(/\[ \] [^[]+|^[^[]+\[ \]$/g) ?? []) }
}

function hides(name: string, { hidden, style = '', type, selected }: Record<string, string>): boolean {
  if (undisplayed.has(name) || hidden !== undefined || type === 'hidden') return true
  return (name === 'option' && selected === undefined) || /display\s*:\s*none|visibility\s*:\s*hidden/i.test(style)
}

function shownBy(name: string, { type, checked, value, placeholder = '', alt = '' }: Record<string, string>): string {
  if (name !== 'input') return alt
  if (type === 'checkbox' || type === 'radio') return checked === undefined ? '[ ]' : '[x]'
  return (type !== 'password' && value) || placeholder
}
