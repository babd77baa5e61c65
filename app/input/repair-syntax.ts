// Repairs what word processors, chats and Chinese keyboards do to YAML's own punctuation, and leaves values as typed.
import { asPrinted } from '../../harness/text/saved-text.ts'

/** Plain letters and punctuation for their typographic and full-width look-alikes. For keys and names only. */
export function plainCharacters(text: string): string {
  return asPrinted(text).normalize('NFKC')
}

/** Returns a text with the same number of lines. */
export function repairSyntax(lines: readonly string[], tabWidth: number): string {
  const repair = new Repair(tabWidth)
  return lines.map(line => repair.line(line)).join('\n')
}

const blanks = /[\s\u200b-\u200f\u2060]*/y
const listDash = /[-\u2010-\u2015\u2212－](?=\s|$)/y
const key = /(?:<<|[\w.\-\u2010-\u2015０-９Ａ-Ｚａ-ｚ＿－．]{1,100})\s?(?::(?=\s|$)|：)/y
const anchorOrTag = /[&!][^\s,[\]{}]*/y
const closingQuote: Record<string, RegExp> = { '"': /(?:[^"\\]|\\.)*"/y, "'": /(?:[^']|'')*'(?!')/y }
const typesetString = /(?:[“”„][^“”„]*[“”]|[‘’‚](?:[^‘’‚]|’(?=\p{L}))*[‘’])(?=\s*(?:$|[#,，:：\]}］｝]))/uy
const endOfValue = {
  block: /[ \t]#|$/g,
  '{': /[ \t]#|[,[\]{}｝]|，(?=\s?[\w-]{1,100}[:：])|$/g,
  '[': /[ \t]#|[,，[\]{}］]|$/g,
}

/** Follows YAML's structure just far enough to tell punctuation from values. */
class Repair {
  readonly #tabWidth: number
  /** The flow collections that are open. */
  readonly #open: ('{' | '[')[] = []
  /** The quote of a string that continues from the previous line. */
  #quote: string | undefined
  /** The column of the latest key or list dash. */
  #parentColumn = -1
  /** Set while lines that are indented further than the parent continue its value. */
  #value: { column?: number } | undefined
  #line = ''
  #at = 0
  #repaired = ''

  constructor(tabWidth: number) {
    this.#tabWidth = tabWidth
  }

  line(line: string): string {
    // A code fence, copied from a chat or a web page.
    if (line.startsWith('```')) return ''
    this.#line = line
    this.#at = 0
    const indent = this.#take(blanks) ?? ''
    this.#repaired = this.#spaces(indent)
    if (this.#value && this.#at === line.length) return /^ *$/.test(line) ? line : ''
    if (this.#value && this.#repaired.length > this.#parentColumn) return this.#continued(indent, this.#value)
    this.#value = undefined
    let mayBeKey = true
    while (this.#at < line.length) mayBeKey = this.#token(mayBeKey)
    return this.#repaired
  }

  /** Repairs only the indentation that belongs to YAML; tabs beyond it belong to the value. */
  #continued(indent: string, value: { column?: number }): string {
    const spaces = /^ */.exec(indent)?.[0].length ?? 0
    const column = (value.column ??= spaces > this.#parentColumn ? spaces : this.#repaired.length)
    let [taken, width] = [0, 0]
    while (taken < indent.length && width < column) width += this.#spaces(indent.charAt(taken++)).length
    return ' '.repeat(width) + this.#line.slice(taken)
  }

  /** Consumes one token, and returns whether a key may follow it. */
  #token(mayBeKey: boolean): boolean {
    if (this.#quote !== undefined) {
      const closed = this.#take(closingQuote[this.#quote] as RegExp)
      if (closed !== undefined) this.#quote = undefined
      this.#repaired += closed ?? this.#takeUpTo(this.#line.length)
      return false
    }
    this.#repaired += this.#spaces(this.#take(blanks) ?? '')
    const context = this.#open.at(-1) ?? 'block'
    const column = this.#repaired.length
    const next = plainCharacters(this.#line.charAt(this.#at))
    const dash = mayBeKey && context === 'block' ? this.#take(listDash) : undefined
    const name = dash ?? (mayBeKey ? this.#take(key) : undefined)
    if (name !== undefined) {
      if (context === 'block') this.#parentColumn = column
      this.#repaired += name.endsWith('：') ? `${plainCharacters(name)} ` : plainCharacters(name)
      return dash !== undefined
    }
    if (next === '' || this.#line[this.#at] === '#' || (next === '#' && this.#repaired.trim() === '')) {
      this.#repaired += this.#takeUpTo(this.#line.length).replace(/^＃/, '#')
      return false
    }
    if (this.#isPunctuation(next, context)) {
      this.#at += 1
      this.#repaired += next
      if (next === '{' || next === '[') this.#open.push(next)
      if (next === '}' || next === ']') this.#open.pop()
      return next === '{' || (next === ',' && context === '{')
    }
    const property = this.#take(anchorOrTag)
    this.#repaired += property ?? this.#scalar(context, mayBeKey)
    return property !== undefined && mayBeKey
  }

  #isPunctuation(next: string, context: keyof typeof endOfValue): boolean {
    if (next === ':') return /['"]$/.test(this.#repaired)
    if (context !== 'block') return /^[,[\]{}]$/.test(next)
    // A full-width bracket may also begin a text.
    return /^(?:[{[]|[｛［]\s)/.test(this.#line.slice(this.#at, this.#at + 2))
  }

  #scalar(context: keyof typeof endOfValue, mayBeKey: boolean): string {
    const first = this.#line.charAt(this.#at)
    if (first === '"' || first === "'") {
      if (mayBeKey && context === 'block') this.#parentColumn = this.#repaired.length
      this.#quote = first
      return this.#takeUpTo(this.#at + 1)
    }
    const typeset = this.#take(typesetString)
    if (typeset !== undefined) return `'${typeset.slice(1, -1).replaceAll("'", "''")}'`
    const end = endOfValue[context]
    end.lastIndex = this.#at + 1
    const text = this.#takeUpTo(end.exec(this.#line)?.index ?? this.#line.length)
    const isKey = mayBeKey && /:(?:\s|$)/.test(text)
    if (context === 'block' && isKey) this.#parentColumn = this.#repaired.length
    if (context === 'block' && !(isKey && text.trimEnd().endsWith(':'))) this.#value = {}
    const value = text.trimEnd()
    return value + ' '.repeat(text.length - value.length)
  }

  #spaces(typed: string): string {
    return plainCharacters(typed).replaceAll('\t', ' '.repeat(this.#tabWidth))
  }

  #take(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#at
    const [found] = pattern.exec(this.#line) ?? []
    this.#at += found?.length ?? 0
    return found
  }

  #takeUpTo(end: number): string {
    const text = this.#line.slice(this.#at, end)
    this.#at = end
    return text
  }
}
