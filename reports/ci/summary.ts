// Writes summary.md, a run's result in GitHub-flavoured Markdown for the page of a CI job.
import { sayMs } from '../../harness/time/duration.ts'
import { oneLine } from '../redact.ts'
import type { Ending } from '../run-file.ts'
import { count, inShort, precise, sayCounted } from '../say.ts'
import { headline, words } from '../terminal/end-text.ts'
import { scopeLines } from '../terminal/scope-lines.ts'
import type { JudgedRun } from '../verdict/conclusion.ts'
import { reasonsOf, type Reason } from '../verdict/reasons.ts'
import type { JudgedScenario } from '../verdict/verdict.ts'
import { withPlainIds } from '../plain-ids.ts'

/** GitHub drops a summary of more than 1 MiB, so long lists and long lines are cut. */
const mostLines = 200
const longestLine = 400

const signs: Record<Ending, string> = {
  unhealed: '❌',
  fail: '❌',
  unfit: '⚠️',
  inconclusive: '⚠️',
  interrupted: '⚠️',
  pass: '✅',
  skipped: '➖',
}

/** Scenarios that did not pass come first. */
export function markdownSummary(run: JudgedRun, target: string): string {
  const order = Object.keys(signs)
  const scenarios = run.scenarios.toSorted((a, b) => order.indexOf(a.verdict) - order.indexOf(b.verdict))
  const build = run.versions.build === undefined ? '' : `, build ${run.versions.build}`
  const reasons = [
    ...run.reasons.filter(({ scenario }) => scenario === undefined),
    ...(scenarios.length === 1
      ? []
      : scenarios.flatMap(one => reasonsOf(one).map(reason => ({ ...reason, scenario: one.id })))),
  ]
  const planted = (run.planted ?? []).map(({ name, what }) => `planted defect: ${name}: ${what}`)
  const blocks = [
    `## ${signs[run.verdict]} ${text(`Haywire on ${target}${build}`)}`,
    text(headline(run)),
    [
      '| Result | Scenario | Longest outage | Acknowledged writes lost |',
      '| --- | --- | --- | --- |',
      ...scenarios.map(scenario => rowOf(scenario, run)),
    ].join('\n'),
    ...section('Why it did not pass', run.verdict === 'pass' ? [] : reasons.map(sayReason)),
    ...section('Scope', [...planted, ...scopeLines(run.scope)]),
    // An indented block has no fence that its content could close.
    ...(run.verdict === 'pass' || run.again === undefined
      ? []
      : ['To run it again:', `    ${withPlainIds(oneLine(run.again))}`]),
  ]
  return `${blocks.join('\n\n')}\n`
}

function rowOf({ id, title, verdict, made = [] }: JudgedScenario, { outages }: JudgedRun): string {
  const [longest] = outages.filter(({ scenario }) => scenario === id).toSorted((a, b) => b.ms - a.ms)
  const limit = longest?.boundMs === undefined ? 'no limit' : `limit ${sayMs(longest.boundMs)}`
  const lost = made
    .filter(({ acknowledged }) => acknowledged > 0)
    .map(({ lost, acknowledged, thing }) =>
      lost === null ? `${thing}s not read back` : `${lost.length} of ${count(acknowledged, thing)}`,
    )
  const cells = [
    `${signs[verdict]} ${words[verdict]}`,
    `${title} (${id})`,
    longest ? `${longest.ms === 0 ? 'none' : precise(longest.ms)} (${limit})${sayCounted(longest)}` : 'not measured',
    lost.join(', ') || 'not measured',
  ]
  return `| ${cells.map(text).join(' | ')} |`
}

function sayReason(reason: Reason): string {
  return [reason.scenario, reason.title ?? reason.check, inShort(reason)].filter(Boolean).join(': ')
}

function section(title: string, lines: string[]): string[] {
  if (lines.length === 0) return []
  const more = lines.length > mostLines ? [`and ${lines.length - mostLines} more, in report.html`] : []
  return [`### ${title}`, [...lines.slice(0, mostLines), ...more].map(line => `- ${text(line)}`).join('\n')]
}

/** Text from nodes must not become markup, HTML or a table cell. */
function text(raw: string): string {
  const line = withPlainIds(oneLine(raw))
  const cut = line.length > longestLine ? `${line.slice(0, longestLine).toWellFormed()}…` : line
  return cut.replaceAll(/[\\`*_[\]<>&|~#$]|^[-+]|(?<=^\d+)[.)](?= )/g, String.raw`\$&`)
}
