// The procedure table of a scenario: each step with what was expected and observed, and its evidence below.
import { observedAfter } from '../../harness/scenario/steps/story.ts'
import { Exhibits } from '../evidence.ts'
import { html, type Markup } from '../html/markup.ts'
import { checkWords } from '../html/words.ts'
import type { ScenarioReport, StepReport } from '../model.ts'
import { cut, fact, momentIn, sign, paperTable, type ReportWording } from './report.ts'
import { exhibits } from './exhibits.ts'
import { expectedWords, withoutPatterns } from './pattern-words.ts'
import type { AcceptanceRun } from './runs.ts'

const shownCharacters = 500

export function stepTable({ stages }: ScenarioReport, run: AcceptanceRun, words: ReportWording): Markup {
  const { t } = words
  // Each scenario has its own budget for screenshots.
  const files = new Exhibits(run.folder)
  return paperTable(
    'steps',
    [
      [t('time'), 9],
      [t('step'), 76],
      [t('result'), 15],
    ],
    stages.flatMap(({ steps }) => steps.map(step => stepRows(step, run, files, words))),
  )
}

function stepRows(step: StepReport, run: AcceptanceRun, files: Exhibits, words: ReportWording): Markup {
  const { t, translate, translateReason } = words
  const { title, stage, from, to, outcome, evidence } = step
  const result = outcome ?? (to === undefined ? 'unknown' : undefined)
  const expected = expectedWords(step.expected ?? '', t('as-documented'))
  const observed = readable(step.observed ?? '')
  // Logs that are collected at the end are only listed by name.
  const kept = stage === 'judge' && evidence.length > 0
  const seen = outcome === 'pass' ? seenInPass(step, expected, words) : translateReason(observed)
  const facts = [
    expected !== '' && fact(t('expected'), cut(translateReason(expected), shownCharacters)),
    observed !== '' && fact(t('seen'), cut(seen, shownCharacters)),
  ]
  return html`<tr class="step ${evidence.length > 0 && 'shown'}"><td>${momentIn(run, from)}</td>
<td><b>${translate(title)}</b>${!kept && html`<dl>${facts}</dl>`}</td>
<td>${result && sign(result, translate(checkWords[result]))}</td></tr>
${
  evidence.length > 0 &&
  html`<tr class="evidence"><td colspan="3">${exhibits(
    evidence.map(one => files.read(one)),
    words,
    { logs: kept },
  )}</td></tr>`
}`
}

/** Shortens what was observed, and keeps how long the wait took. */
function seenInPass({ observed = '' }: StepReport, expected: string, words: ReportWording): string {
  const { t, translate, translateReason, messageOf } = words
  const shortened = (text: string): string => shortSeen(expected, readable(text), t('as-expected'))
  const { id, values: { seen, number } = {} } = messageOf(observed, 'reason') ?? {}
  if (id !== 'reason.observed-after' || typeof seen !== 'object') return shortened(observed)
  const short = shortened(seen.text)
  return short === seen.text ? translateReason(observed) : translate(observedAfter({ text: short }, Number(number)))
}

function readable(observed: string): string {
  return unquoted(withoutPatterns(observed))
}

/** Replaces the part of an observation that repeats the expectation with "as expected". */
function shortSeen(expected: string, observed: string, asExpected: string): string {
  if (expected !== '' && observed.startsWith(expected)) return `${asExpected}${observed.slice(expected.length)}`
  const facts = observed.split(', ')
  const left = facts.filter(fact => !expected.split(', ').includes(fact))
  return left.length <= facts.length / 2 ? `${asExpected}: ${left.join(', ')}` : observed
}

/** Removes the JSON quoting from console output. */
function unquoted(said: string): string {
  return said.replace(/^"(?:[^"\\]|\\.)*"/, quoted => {
    try {
      return JSON.parse(quoted) as string
    } catch {
      return quoted
    }
  })
}
