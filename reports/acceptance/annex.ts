// The annex: every attempt, and each scenario's steps with their evidence. It is made in volumes, one at a time, so
// that memory and printing time do not grow faster than the number of scenarios.
import { html, type Markup } from '../html/markup.ts'
import type { ScenarioAttempt } from '../verdict/replaced.ts'
import { blockHtml } from './blocks-html.ts'
import { entryCriteria, leakedStateSection, runTable } from './cluster.ts'
import { notice } from './cover.ts'
import { matrix } from './matrix.ts'
import { builtInLimits } from './objective-table.ts'
import { recoveryTimesIn } from './objectives.ts'
import { countingIn } from './runs.ts'
import { htmlPage } from './page.ts'
import type { AcceptancePhrase } from './phrases.ts'
import { cut, fact, scenarioLabel, type AcceptanceReport, type ReportWording } from './report.ts'
import { scenarioRecord } from './scenario.ts'
import { evidence, results } from './tables.ts'
import { displayId } from '../../harness/history/stored-ids.ts'

export interface AnnexVolume {
  /** `annex`, `annex-2`, … */
  name: string
  /** the ids in its table of contents */
  anchors: string[]
  /** `pages`: the page number of each anchor, which is known only for the print version */
  page(pages?: ReadonlyMap<string, number>): string
}

interface Section {
  id: string
  number: string
  title: string
  content: Markup
}

/** A volume ends after this many scenarios, or once it has this many characters, most of which are screenshots. */
const mostScenarios = 10
const mostCharacters = 8_000_000

const overview: [
  id: string,
  title: AcceptancePhrase,
  body: (report: AcceptanceReport, words: ReportWording) => Markup,
][] = [
  ['reading', 'how-to-read-this-report', howToRead],
  ['runs', 'runs', runTable],
  ['entry', 'entry-criteria', entryCriteria],
  ['attempts', 'results-with-every-attempt', results],
  ['matrix', 'matrix-of-documents-statements', matrix],
  ['left', 'what-was-left-on-cluster', leakedStateSection],
  ['evidence', 'list-of-evidence', evidence],
]

export function* annexVolumes(report: AcceptanceReport): Generator<AnnexVolume> {
  const { words } = report
  let sections = overview.map(([id, phrase, body], index): Section => {
    const [number, title] = [String(index + 1), words.t(phrase)]
    const content = html`<section id="${id}"><h2><span class="number">${number}</span> ${title}</h2>
${body(report, words)}</section>`
    return { id, number, title, content }
  })
  let [volumes, scenarios] = [0, 0]
  for (const [index, { attempt, ...name }] of recordsIn(report).entries()) {
    const head = { id: `scenario-${index + 1}`, ...name }
    sections.push({ ...head, content: scenarioRecord(attempt, head, words) })
    scenarios += 1
    if (
      scenarios < mostScenarios &&
      sections.reduce((sum, { content }) => sum + content.source.length, 0) < mostCharacters
    )
      continue
    volumes += 1
    yield volumeOf(report, volumes, sections)
    sections = []
    scenarios = 0
  }
  if (sections.length > 0) yield volumeOf(report, volumes + 1, sections)
}

/** Every attempt at a case, with one record for a chain of cases; of other scenarios, the attempt that counts. */
function recordsIn({
  plan,
  tested,
  runs,
  words: { translate },
}: AcceptanceReport): { number: string; title: string; attempt: ScenarioAttempt }[] {
  const atCases = (plan?.cases ?? []).flatMap(({ attempts }) => attempts)
  return [
    ...atCases
      .filter(({ planned, chain, scenario }) => chain[0] === planned.id && scenario.stages.length > 0)
      .map(attempt => {
        const { chain, planned, run, scenario } = attempt
        const number = chain.length > 1 ? `${chain[0]} – ${chain.at(-1)}` : planned.id
        const title = cut(translate(scenario.title))
        return { number, title: runs.length > 1 ? `${title} (${run.label})` : title, attempt }
      }),
    ...tested
      .filter(({ isCase }) => !isCase)
      .map(({ title, decisive }, index) => ({
        number: scenarioLabel(index),
        title: translate(title),
        attempt: decisive,
      })),
  ]
}

function volumeOf(report: AcceptanceReport, volume: number, sections: Section[]): AnnexVolume {
  const { t } = report.words
  const title = volume === 1 ? t('annex') : t('annex-volume', { number: volume })
  return {
    name: volume === 1 ? 'annex' : `annex-${volume}`,
    anchors: sections.map(({ id }) => id),
    page(pages) {
      const lines = sections.map(
        ({ id, number, title }) =>
          html`<li><a href="#${id}"><span>${number}</span><span>${title}</span><span>${pages?.get(id)}</span></a></li>`,
      )
      const body = html`<header><div><p>${t('acceptance-report')} ${report.document}</p><h1>${title}</h1></div></header>
${notice(report).map(blockHtml)}
<nav class="contents"><h2>${t('contents')}</h2><ol>${lines}</ol></nav>
${sections.map(({ content }) => content)}`
      return htmlPage(report, { title, middle: title, body })
    },
  }
}

function howToRead({ tested, plan }: AcceptanceReport, words: ReportWording): Markup {
  const { t, translate } = words
  const limits = builtInLimits(recoveryTimesIn(countingIn(tested).map(({ scenario }) => scenario)), words)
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
${limits.map(basis => fact(t('limit'), basis))}
${fact(t('several-attempts'), t('worst-counts-unless-later-one'))}
${plan && fact(t('case'), t('case-explained'))}
${[...kinds].map(([kind, what]) => fact(displayId('fault', kind), translate(what)))}
</dl>`
}
