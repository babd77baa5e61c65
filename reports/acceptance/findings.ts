// Says why a cluster is not accepted outright: on the first page, in the terminal and on the dashboard.
import { small, type Block, type Cell } from './blocks.ts'
import { attemptsByHand } from './by-hand.ts'
import { cut, sayChecks, sayShortfall, type AcceptanceReport, type ReportWording } from './report.ts'
import { severityPhrase, type AcceptancePhrase } from './phrases.ts'
import type { DecisionReason } from './decision.ts'
import { outOfScopeIn } from './out-of-scope.ts'

export const findingLabels: Record<DecisionReason['kind'], AcceptancePhrase> = {
  broken: 'broken-check',
  'failed case': 'failed-case',
  'product error': 'earlier-error',
  'unexplained attempt': 'earlier-unknown',
  'dropped case': 'dropped-case',
  'edited case': 'edited-case',
  'other version': 'other-version',
  'cases not run': 'cases-not-run',
  'requirements not run': 'requirements-not-run',
  'not healed': 'not-healed',
  incomplete: 'incomplete-run',
  'cut short': 'incomplete-run',
  'not proven': 'not-proven',
  planted: 'defect-planted-on-purpose',
  'taken out': 'check-taken-out-on-purpose',
  'expected failure': 'expected-failure',
  'withheld undo': 'withheld-undo',
  'known weakness': 'known-weakness',
  flaky: 'flaky',
  reservation: 'reservation',
  'not tested': 'not-tested',
  'not checked': 'not-checked',
  'tested again': 'did-not-pass-at-first',
}
const shownFindings = 6

export function findingLine(finding: DecisionReason, words: ReportWording): string {
  const { label, text, scenario } = partsOf(finding, words)
  return `${label}: ${cut(scenario === undefined ? text : `${text} (${scenario})`, 600)}`
}

/** No later section lists incomplete runs, so none of them is left off. */
export function findingList({ verdict: { findings }, plan, words }: AcceptanceReport): Block[] {
  const shown = findings.filter(({ kind }, index) => index < shownFindings || findingLabels[kind] === 'incomplete-run')
  const more = findings.length - shown.length
  const cases = cut([...new Set(attemptsByHand(plan).map(({ planned }) => planned.id))].join(', '))
  const items = shown.map((finding): Cell => {
    const { label, text, scenario } = partsOf(finding, words)
    const byHand = finding.kind === 'not checked' && cases !== '' && small(words.t('cases-by-hand', { cases }))
    return [{ label: `${label}:`, text }, small(scenario), byHand]
  })
  if (more > 0) items.push([words.t('more-in-sections-below', { number: more })])
  return items.length === 0 ? [] : [{ kind: 'list', items }]
}

/** One line, unless nothing is out of scope. */
export function outOfScopeNote({ verdict, runs, words }: AcceptanceReport): { label: string; text: string }[] {
  const titles = outOfScopeIn(verdict.scope, runs)
  return titles.length > 0 ? [{ label: words.t('out-of-scope'), text: sayChecks(titles, words) }] : []
}

function partsOf(
  { kind, about, why, shortfall, checks, severity }: DecisionReason,
  words: ReportWording,
): { label: string; text: string; scenario?: string } {
  const { t, translate } = words
  const label = severity ? `${t(findingLabels[kind])} (${t(severityPhrase[severity])})` : t(findingLabels[kind])
  if (checks && why) return { label, text: `${sayChecks(checks, words)} ${cut(why, 400)}`, scenario: translate(about) }
  if (checks) return { label, text: sayChecks(checks, words) }
  const open = shortfall && sayShortfall(shortfall, words)
  if (open) return { label, text: open, scenario: translate(about) }
  return { label, text: [cut(translate(about)), cut(translate(why), 400)].filter(Boolean).join(' – ') }
}
