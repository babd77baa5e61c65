// Shows console output and screenshots shortened for print. Each caption names the full file.
import { sayLine, type Exhibit, type NumberedLine } from '../evidence.ts'
import { html, type Markup } from '../html/markup.ts'
import { plain } from '../redact.ts'
import { pictureHtml } from './printed-picture.ts'
import type { ReportWording } from './report.ts'

type Shown = Exclude<Exhibit, { kind: 'file' }>

/** Files of which nothing was judged are only listed by name. */
export function exhibits(all: Exhibit[], { t }: ReportWording): Markup {
  const shown = all.filter(one => one.kind !== 'file')
  const named = all.filter(one => one.kind === 'file')
  const texts = shown.filter(({ kind }) => kind !== 'picture')
  const pictures = shown.filter(({ kind }) => kind === 'picture')
  const pairs = Array.from({ length: Math.max(texts.length, pictures.length) }, (_, index) =>
    [texts[index], pictures[index]].filter(one => one !== undefined),
  )
  return html`${pairs.map(pair => html`<div class="exhibits ${pair.length === 2 && 'pair'}">${pair.map(one => exhibit(one, { t }))}</div>`)}
${named.length > 0 && html`<p class="named">${t('files')} ${named.map(({ path }, index) => html`${index > 0 && ', '}<span class="mono">${path}</span>`)}</p>`}`
}

function exhibit(one: Shown, { t }: Pick<ReportWording, 't'>): Markup {
  return html`<figure class="${one.kind}"><figcaption>${one.title} <span class="mono">${one.path}</span></figcaption>${
    one.kind === 'picture'
      ? pictureHtml(one, t('screenshot', { title: one.title }))
      : one.kind === 'lines'
        ? markedLines(one.lines)
        : html`<pre>${excerpt(one, t('shortened-here-file-has-all'))}</pre>`
  }</figure>`
}

/** The judged lines stand out from their headings. */
function markedLines(lines: NumberedLine[]): Markup[] {
  return lines.map((line, index) => {
    const gap = line.number > (lines[index - 1]?.number ?? 0) + 1 && html`<pre class="line">  …</pre>`
    return html`${gap}<pre class="line ${line.judged && 'judged'}">${sayLine(line)}</pre>`
  })
}

/** Enough for all the output of a status command. */
const headRows = 55
const tailRows = 15
/** The characters in a full-width row. */
const rowWidth = 150

function excerpt({ head, tail, leftOutBytes }: Shown & { kind: 'text' }, shortened: string): string {
  const lines = linesOf(head)
  const first = fitting(lines, headRows + tailRows)
  if (leftOutBytes === 0 && first.length === lines.length) return lines.join('\n')
  const last = leftOutBytes > 0 ? linesOf(tail) : lines
  return [...fitting(lines, headRows), shortened, ...fitting(last.toReversed(), tailRows).toReversed()].join('\n')
}

function fitting(lines: string[], rows: number): string[] {
  let used = 0
  const beyond = lines.findIndex(line => (used += Math.ceil(line.length / rowWidth) || 1) > rows)
  return beyond < 0 ? lines : lines.slice(0, beyond)
}

const longestLine = 600

function linesOf(text: string): string[] {
  return plain(text)
    .replaceAll(/\n{3,}/g, '\n\n')
    .trim()
    .split('\n')
    .map(line => (line.length > longestLine ? `${line.slice(0, longestLine)}…` : line))
}
