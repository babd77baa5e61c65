// The HTML page around the report or its annex. It runs no scripts and loads nothing.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { html, Markup } from '../html/markup.ts'
import { icons } from '../html/words.ts'
import { oneLine } from '../redact.ts'
import { places } from './digest.ts'
import type { AcceptanceReport } from './report.ts'

const style = readFileSync(join(import.meta.dirname, 'style.css'), 'utf8')

/** `middle`: the text between the document number and the page number. The default is the start of the digest. */
export function htmlPage(
  report: AcceptanceReport,
  { title, middle, body }: { title: string; middle?: string; body: Markup },
): string {
  return `<!doctype html>\n${String(html`<html lang="${report.language}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src data:; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="referrer" content="no-referrer">
<title>${report.document}: ${title}</title>
<style>${new Markup(style)}${new Markup(pageRule(report, middle))}</style>
</head>
<body>
${icons}
${body}
</body>
</html>`)}\n`
}

function pageRule({ document, paper, words }: AcceptanceReport, middle: string | undefined): string {
  const quoted = (text: string): string =>
    `"${text.replaceAll(/[\\"<>]/g, character => `\\${character.codePointAt(0)?.toString(16)} `)}"`
  const counters = new Map([
    ['{page}', 'counter(page)'],
    ['{pages}', 'counter(pages)'],
  ])
  const margins = {
    left: quoted(oneLine(document)),
    center: middle === undefined ? `"${places.short}"` : quoted(middle),
    right: words.pageNumber.map(part => counters.get(part) ?? quoted(part)).join(' '),
  }
  const rules = Object.entries(margins).map(([place, content]) => `@bottom-${place}{content:${content}}`)
  return `@page{size:${paper === 'a4' ? 'A4' : 'letter'};${rules.join('')}}`
}
