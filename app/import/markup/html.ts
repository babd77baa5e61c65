// Turns the HTML of a rich-text field into lines of text. What only looks like a tag, such as <node>, stays.
import { Parser } from 'htmlparser2'
import { asSuperscript } from '../table.ts'
import { linkText, type Findings } from './findings.ts'

const blocks = new Set('p div br hr ol ul li pre blockquote table tr figure h1 h2 h3 h4 h5 h6'.split(' '))
const struck = new Set(['s', 'del', 'strike'])
const others = 'a b strong i em u ins span font code tt sub sup mark img thead tbody tfoot th td colgroup col'
const known = new Set([...blocks, ...struck, ...others.split(' ')])
/** Pasted text brings these. Other such tags are XML, as is libvirt's `<link state='down'/>`. */
const pasted = /^<(?:link\s[^>]*\b(?:rel|href)|meta\s[^>]*\b(?:charset|content))=/i
/** TestRail damages attributes, as in `<li margin: 0;">`. */
const tagOrSign = /<\/?([a-z][a-z\d]*)(?:(\s[^<>=]*(?:=[^<>]*|"))|\s*)\/?>|<|&(?!#?\w+;)/gi

interface Open {
  name: string
  attributes: Record<string, string>
  isStruck: boolean
  isCode: boolean
  /** of a list or a row */
  items: number
  /** where its text starts */
  start: number
}

/** Whether all of a text is one or more paragraphs or lists. */
export function isHtml(text: string): boolean {
  return /^<(?:p|div|[ou]l)[\s>]/i.test(text) && /<\/(?:p|div|[ou]l)>$/i.test(text)
}

export function withoutHtml(html: string, findings: Findings): string {
  const open: Open[] = []
  const parts: string[] = []
  // The number of an item waits for its text, which may be in a paragraph of its own.
  let marker = ''
  const breakAt = (name: string): void => {
    const isInCell = open.some(outer => outer.name === 'td' || outer.name === 'th')
    if (blocks.has(name) && !(isInCell && parts.at(-1)?.endsWith(' '))) parts.push(isInCell ? ' ' : '\n')
  }
  const parser = new Parser({
    onopentag(name, attributes) {
      const outer = open.at(-1)
      const isStruck = outer?.isStruck || struck.has(name) || /line-through/.test(attributes.style ?? '')
      const isCode = outer?.isCode || name === 'pre' || name === 'code'
      breakAt(name)
      if (name === 'img') findings.extras.add('a picture')
      if (name === 'li') marker = nextMarker(open)
      if ((name === 'td' || name === 'th') && outer && outer.items++ > 0) parts.push(' | ')
      open.push({ name, attributes, isStruck, isCode, items: 0, start: parts.length })
    },
    ontext(text) {
      const { name, isStruck, isCode } = open.at(-1) ?? {}
      if (isStruck) return void findings.removed.push(text)
      if (text.trim() === '') return void parts.push(name === 'tr' ? '' : text)
      parts.push(marker, isCode ? findings.keep(text) : name === 'sup' ? asSuperscript(text) : text)
      marker = ''
    },
    onclosetag(name) {
      const { attributes: { href = '' } = {}, start = 0, isStruck } = open.pop() ?? {}
      if (name === 'a' && !isStruck) parts.push(linkText(parts.splice(start).join(''), href, findings))
      breakAt(name)
    },
  })
  parser.end(withTextEscaped(html))
  return parts.join('')
}

/** A tag is one of an editor's, and it is closed, has attributes or breaks a line. */
function withTextEscaped(html: string): string {
  const namesAfter = (start: RegExp): Set<string | undefined> =>
    new Set(html.matchAll(start).map(([, name]) => name?.toLowerCase()))
  const paired = namesAfter(/<([a-z\d]+)[\s>]/gi).intersection(namesAfter(/<\/([a-z\d]+)>/gi))
  return html.replace(tagOrSign, (found, written: string = '', attributes?: string) => {
    const name = written.toLowerCase()
    if (pasted.test(found)) return found
    if (known.has(name) && (paired.has(name) || attributes || name === 'br' || name === 'hr')) return found
    return found === '&' ? '&amp;' : `&lt;${found.slice(1)}`
  })
}

/** Only the outermost list has digits, so that nested items do not become steps. */
function nextMarker(open: Open[]): string {
  const lists = open.filter(({ name }) => name === 'ol' || name === 'ul')
  const list = lists.at(-1)
  if (list?.name !== 'ol') return '• '
  const index = list.items++
  return lists.length > 1
    ? `${String.fromCodePoint(97 + (index % 26))}) `
    : `${index + (Number(list.attributes.start) || 1)}. `
}
