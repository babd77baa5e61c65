// The data of an acceptance report, and the formatting helpers that its sections share.
import type { DataLoss } from '../../harness/presentation.ts'
import { sayMs } from '../../harness/time/duration.ts'
import type { Translate, Translator } from '../language/translator.ts'
import { html, type Markup } from '../html/markup.ts'
import { icon, sayDate, type Tone } from '../html/words.ts'
import { oneLine } from '../redact.ts'
import type { CheckReport } from '../model.ts'
import { precise } from '../say.ts'
import type { PlanResults } from '../test-plan/results.ts'
import type { Replaced, ReportedRun } from '../verdict/replaced.ts'
import type { Details } from './details.ts'
import { withoutPatterns } from './pattern-words.ts'
import type { Listed } from './evidence-list.ts'
import type { Picture } from './picture.ts'
import { phrases, type AcceptancePhrase } from './phrases.ts'
import type { AcceptanceRun, Tested } from './runs.ts'
import type { OpenIssue, Shortfall, AcceptanceDecision } from './decision.ts'

export type Paper = 'a4' | 'letter'

export interface AcceptanceReport {
  /** the document number, printed on every page */
  document: string
  paper: Paper
  language: string
  words: ReportWording
  madeAt: string
  haywire: string
  details: Details
  logo: Picture | undefined
  runs: AcceptanceRun[]
  tested: Tested[]
  /** the test plan that the runs followed, if any */
  plan: PlanResults | undefined
  /** the vendors' documents for the systems that were tested */
  documents: SourceDocument[]
  reservations: OpenIssue[]
  verdict: AcceptanceDecision
  evidence: { path: string; files: Listed[] }[]
  /** of the key that signs it */
  fingerprint: string | undefined
}

/** A vendor's document, with every requirement that it states. */
export interface SourceDocument {
  system: string
  title: string
  /** what the letters in the sources of its requirements stand for */
  parts?: Record<string, string>
  rows: { id: string; statement: string; source: string }[]
}

export interface ReportWording extends Pick<Translator, 'translate' | 'translateReason' | 'messageOf'> {
  /** the report's own phrases */
  t: Translate<AcceptancePhrase>
  /** the parts of “Page 1 of 4”, with `{page}` and `{pages}` for the numbers */
  pageNumber: string[]
}

export function wordsOf(translator: Translator): ReportWording {
  const { translate, translateReason, messageOf } = translator
  const t = translator.phrases(phrases)
  const pageNumber = t('page', { page: '{page}', pages: '{pages}' }).split(/(\{pages?\})/)
  return { t, pageNumber, translate, translateReason, messageOf }
}

export function fact(name: string, value: Markup | string): Markup {
  return html`<div><dt>${name}</dt><dd>${value}</dd></div>`
}

export function sign(tone: Tone, text: string): Markup {
  return html`<span class="sign ${tone}">${icon(tone)} ${text}</span>`
}

/** Column widths are fixed, in percent, so that output from a node cannot make a table wider than the paper. */
export function paperTable(classes: string, columns: [head: string, width: number][], rows: Markup[]): Markup {
  const heads = columns.some(([head]) => head !== '') && columns.map(([head]) => html`<th>${head}</th>`)
  const widths = columns.map(([, width]) => html`<col style="width:${width}%">`)
  return html`<table class="${classes}"><colgroup>${widths}</colgroup>
${heads && html`<thead><tr>${heads}</tr></thead>`}<tbody>${rows}</tbody></table>`
}

/** On one line, truncated to `most` characters. */
export function cut(text: string, most = 220): string {
  const line = oneLine(text)
  return line.length <= most ? line : `${line.slice(0, most)}…`
}

export function sayDataLoss({ ms, limitMs }: DataLoss, t: ReportWording['t']): string {
  return t('data-loss-and-limit', { time: precise(ms), limit: sayMs(limitMs) })
}

const mostChecks = 5

/** The short names of checks, in quotes so that “No data loss” is not read as a result. */
export function sayChecks(titles: string[], { t, translate }: ReportWording): string {
  const more = titles.length - mostChecks
  const shown = titles.slice(0, mostChecks).map(title => t('quoted', { text: translate(title) }))
  return `${shown.join(', ')}.${more > 0 ? ` ${t('and-more', { number: more })}` : ''}`
}

/** Why a scenario did not pass, in brief. */
export function sayShortfall({ causes = [], checks, reason }: Shortfall, words: ReportWording): string {
  const { t, translateReason } = words
  return [
    ...causes.map(cause => `${cut(translateReason(cause))}.`),
    ...(checks.length > 0 ? [sayChecks(checks, words)] : []),
    ...(reason ? [t(reason)] : []),
  ].join(' ')
}

const undecidedWords = {
  'ended early': 'until-scenario-ended-early',
  'late host': 'not-counted-as-host-of-tests',
} as const

/** A check in a table: its short name, its id and its statement. */
export function checkHeading(
  { name, title, statement }: Pick<CheckReport, 'name' | 'title' | 'statement'>,
  { translate }: ReportWording,
): Markup {
  return html`<b>${translate(title)}</b> <span class="mono">${name}</span>${statement && html`<br>${translate(statement)}`}`
}

/** What a check observed, if it did not pass. */
export function whyNotPassed(
  { verdict, told: why, short, details = [], assertions, undecided }: CheckReport,
  { t, translateReason }: ReportWording,
): Markup | false {
  // The table of steps already has each failed assertion.
  const lines = undecided ? [why] : [short ?? why, ...(assertions ? [] : details)]
  const own = lines.map(line => translateReason(withoutPatterns(line))).join('\n')
  const seen = undecided ? `${t(undecidedWords[undecided])} ${own}` : own
  return verdict !== 'pass' && html`<small>${cut(seen, 600)}</small>`
}

/** A scenario's label in the report: `S1`. A run is `R1`. */
export function scenarioLabel(index: number): string {
  return `S${index + 1}`
}

/** The date and time of a moment in a run. */
export function startOf({ report }: ReportedRun, t: number): string {
  return sayDate(new Date(Date.parse(report.startedAt) + t).toISOString())
}

/** The UTC time of day of a moment in a run: `14:25:08`. */
export function momentIn(run: ReportedRun, t: number): string {
  return startOf(run, t).slice(11, 19)
}

export function sayReplaced({ by, note, reason = note }: Replaced, { t, translate }: ReportWording): string {
  const why = reason === undefined ? t('only-host-had-spoiled') : translate(reason)
  return `${t('counts-in-its-place', { run: by })} ${why}`
}
