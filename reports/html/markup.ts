// HTML templates that escape every inserted value, so that output from a node can never become markup.
import { createHash } from 'node:crypto'
import { plain } from '../redact.ts'
import { withPlainIds } from '../plain-ids.ts'

export class Markup {
  readonly source: string

  constructor(source: string) {
    this.source = source
  }

  toString(): string {
    return this.source
  }
}

/** The hash by which a Content Security Policy allows an inline style or script. */
export function hashOf(source: string): string {
  return `sha256-${createHash('sha256').update(source).digest('base64')}`
}

type Insertable = Markup | string | number | undefined | false | null | Insertable[]

/**
 * `` html`<p>${text}</p>` ``: strings are stripped of control characters and escaped, markup and lists of it are
 * inserted as they are. Text shows plain ids. Attributes keep the stored ones, so that links stay valid, and a `<pre>`
 * holds evidence, which is never reworded.
 */
export function html(parts: TemplateStringsArray, ...values: Insertable[]): Markup {
  let template = ''
  const filled = parts.map((part, index) => {
    template += part
    const lastTag = template.slice(Math.max(0, template.lastIndexOf('<')))
    return part + insert(values[index], /^<(?:pre\b|[^>]*$)/.test(lastTag) ? String : withPlainIds)
  })
  return new Markup(filled.join(''))
}

/** Shows the parts of a sentence that stand between backticks as code. */
export function withCode(text: string): Markup {
  return html`${text.split(/`([^`\n]+)`/).map((part, index) => (index % 2 === 1 ? html`<code>${part}</code>` : part))}`
}

function insert(value: Insertable, shown: (text: string) => string): string {
  if (value instanceof Markup) return value.source
  if (Array.isArray(value)) return value.map(item => insert(item, shown)).join('')
  if (value === undefined || value === null || value === false) return ''
  return escaped(shown(String(value)))
}

function escaped(text: string): string {
  return plain(text)
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
    .replaceAll("'", '&#39;')
}

/** JSON for a data block: no string in it can end the block. */
export function dataBlock(id: string, value: unknown): Markup {
  const json = JSON.stringify(value)
    .replaceAll('<', '\\u003c')
    .replaceAll('\u2028', '\\u2028')
    .replaceAll('\u2029', '\\u2029')
  return new Markup(`<script type="application/json" id="${id}">${json}</script>`)
}
