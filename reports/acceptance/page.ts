// Renders book.html, the whole acceptance report in one file. It runs no scripts and loads nothing.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { html, Markup } from '../html/markup.ts'
import { icons } from '../html/words.ts'
import { oneLine } from '../redact.ts'
import { fact, list, scenarioLabel, type AcceptanceReport, type ReportWording } from './report.ts'
import { entryCriteria, leakedStateSection, purpose, system } from './cluster.ts'
import { cover, decisionWords, signatures } from './front.ts'
import { matrix } from './matrix.ts'
import type { AcceptancePhrase } from './phrases.ts'
import { scenarioRecord } from './scenario.ts'
import { places } from './digest.ts'
import { deviations, evidence, openIssues, results } from './tables.ts'

const style = readFileSync(join(import.meta.dirname, 'style.css'), 'utf8')

const sections: {
  id: string
  title: AcceptancePhrase
  body: (report: AcceptanceReport, words: ReportWording) => Markup
}[] = [
  { id: 'purpose', title: 'purpose-and-scope', body: purpose },
  { id: 'system', title: 'system-under-test', body: system },
  { id: 'entry', title: 'entry-criteria', body: entryCriteria },
  { id: 'attempts', title: 'results-with-every-attempt', body: results },
  {
    id: 'scenarios',
    title: 'records-of-scenarios',
    body: (report, words) => html`${report.tested.map(one => scenarioRecord(report, one, words))}`,
  },
  { id: 'matrix', title: 'matrix-of-documents-statements', body: matrix },
  { id: 'deviations', title: 'deviations', body: deviations },
  { id: 'reservations', title: 'reservations', body: openIssues },
  { id: 'left', title: 'what-was-left-on-cluster', body: leakedStateSection },
  {
    id: 'conditions',
    title: 'conditions-of-use-and-what',
    body: ({ details }, { t }) =>
      html`<dl class="wide">${fact(t('conditions'), list(details.conditions))}${fact(t('handed-over'), list(details.handedOver))}</dl>`,
  },
  { id: 'evidence', title: 'list-of-evidence', body: evidence },
  { id: 'reading', title: 'how-to-read-this-report', body: howToRead },
]

/** The anchors of all headings in the table of contents. */
export function anchorsIn({ tested }: AcceptanceReport): string[] {
  return ['signatures', ...sections.map(({ id }) => id), ...tested.map((_, index) => `scenario-${index + 1}`)]
}

/** `pages`: the page number of each anchor, which is known only for the print version. */
export function acceptanceReportPage(
  report: AcceptanceReport,
  words: ReportWording,
  pages: ReadonlyMap<string, number> = new Map(),
): string {
  const { t, translate } = words
  const line = (id: string, number: string, title: string): Markup =>
    html`<li><a href="#${id}"><span>${number}</span><span>${title}</span><span>${pages.get(id)}</span></a></li>`
  return `<!doctype html>\n${String(html`<html lang="${report.language}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src data:; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="referrer" content="no-referrer">
<title>${report.document}: ${decisionWords(report, words)}</title>
<style>${new Markup(style)}${new Markup(pageRule(report, words))}</style>
</head>
<body>
${icons}
${cover(report, words)}
<nav class="contents"><h2>${t('contents')}</h2><ol>${line('signatures', '', t('signatures'))}${sections.map(({ id, title }, index) => html`${line(id, `${index + 1}`, t(title))}${id === 'scenarios' && report.tested.map((one, at) => line(`scenario-${at + 1}`, scenarioLabel(at), translate(one.title)))}`)}</ol></nav>
${signatures(report, words)}
${sections.map(({ id, title, body }, index) => html`<section id="${id}"><h2><span class="number">${index + 1}</span> ${t(title)}</h2>${body(report, words)}</section>`)}
</body>
</html>`)}\n`
}

function howToRead({ tested }: AcceptanceReport, { t, translate }: ReportWording): Markup {
  const kinds = new Map(
    tested
      .flatMap(({ decisive }) => decisive.scenario.faults)
      .flatMap(({ fault, what }) => (what === '' ? [] : [[fault, what]])),
  )
  return html`<dl class="glossary">
${fact(t('accepted'), t('every-scenario-passed-with-all-its'))}
${fact(t('held-broken-not-known'), t('check-judged-by-all'))}
${fact(t('fault'), t('it-counts-only-once-something-independent'))}
${fact(t('time-without-service'), t('from-first-attempt-of-client'))}
${fact(t('several-attempts'), t('worst-counts-unless-later-one'))}
${[...kinds].map(([kind, what]) => fact(kind, translate(what)))}
</dl>`
}

/** Puts the document number, the digest and the page number on every printed page. */
function pageRule({ document, paper }: AcceptanceReport, { t }: ReportWording): string {
  const quoted = (text: string): string =>
    `"${text.replaceAll(/[\\"<>]/g, character => `\\${character.codePointAt(0)?.toString(16)} `)}"`
  const counters = new Map([
    ['{page}', 'counter(page)'],
    ['{pages}', 'counter(pages)'],
  ])
  const number = t('page', { page: '{page}', pages: '{pages}' })
    .split(/(\{pages?\})/)
    .map(part => counters.get(part) ?? quoted(part))
  return `@page{size:${paper === 'a4' ? 'A4' : 'letter'};@bottom-left{content:${quoted(oneLine(document))}}@bottom-center{content:"${places.short}"}@bottom-right{content:${number.join(' ')}}}`
}
