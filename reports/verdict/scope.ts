// The scope of a verdict: what was checked, what was not, and which tolerances were applied.
import { message } from '../../harness/message.ts'
import { customChecksIn } from '../../harness/check.ts'
import type { ScenarioHead } from '../../harness/history/frames.ts'
import type { ExpectedFailure, HistoryEvent, Outcome, StepEvent } from '../../harness/history/history.ts'
import { retiredTolerances } from '../../harness/history/retired-tolerances.ts'
import { storedId } from '../../harness/history/stored-ids.ts'
import type { Tolerance } from '../../harness/tolerance.ts'
import type { Glossary, GlossaryCheck } from '../glossary.ts'
import { count, sayFirst } from '../say.ts'
import { uncheckedDurability } from './durability.ts'
import { withTitles } from './check-titles.ts'
import type { ObservedScenario } from './observed.ts'
import { topicIn, topicsOf } from './topics.ts'
import type { CheckVerdict } from './recorded.ts'
import { isCritical, topics, type Topic } from '../../harness/topic.ts'
import { isServiceId, untestedIn } from '../../harness/target/untested.ts'
import { checksWithoutLimit } from '../../harness/scenario/unlimited.ts'
import type { Exemption } from '../../harness/scenario/exemption.ts'

export interface Scope {
  /** numbers of checks; a check counts once in each scenario */
  passed: number
  failed: number
  undecided: number
  /** which of data loss and split brain at least one scenario has ruled out in all of its phases */
  ruledOut?: Topic[]
  notChecked: NotChecked[]
  /** the checks that a scenario keeps from judging one of its phases; `--strict` accepts them */
  exemptions?: (Exemption & { scenario?: string; title: string; topic?: Topic })[]
  /** the entries of `--expected-failures` for the scenarios that began */
  expectedFailures?: ExpectedResult[]
  /** ways in which the evidence is weaker than the checks suggest */
  caveats: string[]
  /** nodes that were not seen as primary; absent if no primary was seen */
  neverPrimary?: string[]
  /** the proxies that no fault hit */
  sparedProxies?: string[]
  /** what the checks saw and deliberately did not count */
  tolerances: (Tolerance & { check: string })[]
}

/** An entry of the file, and what its check did in this run. */
export interface ExpectedResult extends ExpectedFailure {
  /** the check's short name */
  title: string
  topic?: Topic
  result: 'failed' | 'passed' | 'undecided'
}

export interface RunScope extends Scope {
  skipped: { id: string; why: string }[]
}

/** A whole check, one assertion of a check that was otherwise judged, or a part of the deployment. */
export type NotChecked = {
  scenario?: string
  why: string
  /** the target file or the scenario rules it out, and `--strict` accepts it */
  notApplicable?: true
  /** the target cannot run it, and the test case does not ask for it */
  outOfScope?: true
  topic?: Topic
} & ({ check: string; title?: string } | { assertion: string })

/** Whether `--strict` refuses a run, and an acceptance report accepts it only with reservations. */
export function leavesOut({ notChecked, skipped = [] }: Scope & Partial<RunScope>): boolean {
  return lacking(notChecked).length + skipped.length > 0
}

/**
 * `7 checks passed (no split brain), 9 not checked (data loss, …)`.
 * `notTestedLines` has what does not apply or is exempt.
 */
export function sayScope(scope: Scope & Partial<RunScope>): string {
  const { passed, failed, undecided } = scope
  const notChecked = lacking(scope.notChecked)
  const expected = new Set(expectedThat('failed', scope).map(({ scenario, check }) => `${scenario} ${check}`)).size
  const absent = expectedThat('passed', scope).length
  const proven = provenIn(scope).map(topic => `no ${topic}`)
  const counts = (
    [
      [failed, expected > 0 ? `failed (${expected} expected)` : 'failed'],
      [undecided, 'inconclusive'],
      [passed, proven.length > 0 ? `passed (${proven.join(', ')})` : 'passed'],
      [notChecked.length, `not checked (${sayTopics(notChecked)})`],
    ] as const
  )
    .filter(([number]) => number > 0)
    .map(([number, state], index) => `${index === 0 ? count(number, 'check') : number} ${state}`)
  const lost = hasAcceptedLoss(scope) ? ['data was lost within the limit'] : []
  const fixed = absent > 0 ? [`${count(absent, 'expected failure')} did not occur`] : []
  return [counts.join(', ') || 'nothing was checked', ...fixed, ...lost, ...saySkipped(scope)].join('; ')
}

/** A headline claims nothing that another of its parts, or a check without a pass, could contradict. */
function provenIn(scope: Scope): Topic[] {
  const { passed, failed, undecided, ruledOut = [], notChecked } = scope
  const open = [...lacking(notChecked).map(({ topic }) => topic), hasAcceptedLoss(scope) && 'data loss']
  return passed > 0 && failed + undecided === 0 ? ruledOut.filter(topic => !open.includes(topic)) : []
}

function hasAcceptedLoss({ tolerances }: Scope): boolean {
  return tolerances.some(({ name }) => name === 'accepted-data-loss')
}

/** The part of `sayScope` that is about what was left out. */
export function sayLeftOut(scope: Scope & Partial<RunScope>): string {
  const notChecked = lacking(scope.notChecked)
  const checks = notChecked.length > 0 ? [`${notChecked.length} not checked (${sayTopics(notChecked)})`] : []
  return [...checks, ...saySkipped(scope)].join('; ')
}

export function expectedThat(result: ExpectedResult['result'], { expectedFailures = [] }: Scope): ExpectedResult[] {
  return expectedFailures.filter(one => one.result === result)
}

/** What was not checked although it applies. */
export function lacking(notChecked: NotChecked[]): NotChecked[] {
  return notChecked.filter(({ notApplicable }) => !notApplicable)
}

export function notCheckedName(item: NotChecked): string {
  return 'check' in item ? item.check : item.assertion
}

/** What people read: the short name of a check, or the title of an assertion. */
export function notCheckedTitle(item: NotChecked): string {
  return 'check' in item ? (item.title ?? item.check) : item.assertion
}

/**
 * The verdicts that count. If the target lacks what a check needs, or the scenario gives it nothing to judge, an
 * assertion that passes under the check's name does not make it a passed check. Nor does an outage without a limit.
 */
export function checkedIn<V extends Pick<CheckVerdict, 'check' | 'verdict'>>(
  view: Pick<ScenarioHead, 'begin'>,
  verdicts: V[],
): V[] {
  const unseen = [...(view.begin?.unseen ?? []), ...(view.begin?.inapplicable ?? [])]
  const leftOut = [...unseen.map(({ check }) => check), ...checksWithoutLimit(view.begin)]
  return verdicts.filter(({ check, verdict }) => verdict !== 'pass' || !leftOut.includes(check))
}

/** Only a run of an earlier release can have an outage without a limit. */
function unlimitedIn({ begin, hasFault }: ObservedScenario): { check: string; why: string }[] {
  const why = message('reason.no-outage-limit', 'no outage limit was set')
  const due = [...(begin?.promises ?? []), ...(hasFault ? [storedId('check', 'outage-within-limit')] : [])]
  return checksWithoutLimit(begin).flatMap(check => (due.includes(check) ? { check, why } : []))
}

/** Only in runs of earlier releases. */
const watchedOnce = 'recovery was watched in full once for each node and kind of return'

/** The scope of one scenario. It has no view if it never started. */
export function scopeOf(
  view: ObservedScenario | undefined,
  verdicts: CheckVerdict[],
  { glossary, without }: { glossary: Glossary; without: string[] },
): Scope {
  if (!view) return countedScope(verdicts, [])
  const checks = checksFor(view, glossary)
  const where = view.scenario === undefined ? {} : { scenario: view.scenario }
  const { neverPrimary } = view
  const sparedProxies = sparedProxiesIn(view)
  // An assertion that names a check has it judged in any case.
  const exemptions = view.exemptions
    .filter(({ check, during }) => during !== 'scenario' || !verdicts.some(verdict => verdict.check === check))
    .map(exemption => ({ ...where, ...exemption }))
  const notChecked = notCheckedIn(view, verdicts, { checks, without }).map(item => ({ ...where, ...item }))
  const topicsIn = (items: { check: string }[]): Topic[] =>
    items.flatMap(({ check }) => topicIn(checks, check).topic ?? [])
  const leftOut = [...topicsIn(exemptions), ...notChecked.map(({ topic }) => topic)]
  const passed = topicsIn(verdicts.filter(({ verdict }) => verdict === 'pass'))
  const durability = passed.includes('data loss') ? uncheckedDurability(view).map(item => ({ ...where, ...item })) : []
  if (lacking(durability).length > 0) leftOut.push('data loss')
  return {
    ...countedScope(verdicts, tolerancesOfChecks(checks)),
    ...ruledOutAmong(passed.filter(topic => !leftOut.includes(topic))),
    ...(neverPrimary && { neverPrimary }),
    ...(sparedProxies.length > 0 && { sparedProxies }),
    notChecked: [...notChecked, ...durability],
    ...(exemptions.length > 0 && { exemptions: withTitles(exemptions, checks) }),
    caveats: [
      ...view.caveats,
      ...(view.outline.some(event => event.type === 'step' && event.repeated) ? [watchedOnce] : []),
    ],
  }
}

function ruledOutAmong(passed: Topic[]): Pick<Scope, 'ruledOut'> {
  const ruledOut = topics.filter(topic => isCritical({ topic }) && passed.includes(topic))
  return ruledOut.length > 0 ? { ruledOut } : {}
}

/** The part of a scope that verdicts alone give. */
export function countedScope(verdicts: CheckVerdict[], known: readonly Tolerance[]): Scope {
  const having = (outcome: Outcome): number => verdicts.filter(({ verdict }) => verdict === outcome).length
  return {
    passed: having('pass'),
    failed: having('fail'),
    undecided: having('unknown'),
    notChecked: [],
    caveats: [],
    tolerances: verdicts.flatMap(({ check, tolerances = [] }) =>
      tolerances.map(name => ({ ...toleranceNamed(name, known), check })),
    ),
  }
}

function toleranceNamed(name: string, known: readonly Tolerance[]): Tolerance {
  const { allows = '', reason = '' } = [...known, ...retiredTolerances].find(one => one.name === name) ?? {}
  return { name, allows, reason }
}

export function tolerancesOfChecks(checks: readonly GlossaryCheck[]): Tolerance[] {
  return checks.flatMap(({ tolerances = [] }) => tolerances)
}

export function combinedScope(scopes: Scope[]): Scope {
  const sum = (of: (scope: Scope) => number): number => scopes.reduce((total, scope) => total + of(scope), 0)
  const tolerances = scopes.flatMap(({ tolerances }) => tolerances)
  const exemptions = scopes.flatMap(scope => scope.exemptions ?? [])
  const expectedFailures = scopes.flatMap(scope => scope.expectedFailures ?? [])
  return {
    passed: sum(({ passed }) => passed),
    failed: sum(({ failed }) => failed),
    undecided: sum(({ undecided }) => undecided),
    ...ruledOutAmong(scopes.flatMap(({ ruledOut = [] }) => ruledOut)),
    notChecked: scopes.flatMap(({ notChecked }) => notChecked),
    ...(exemptions.length > 0 && { exemptions }),
    ...(expectedFailures.length > 0 && { expectedFailures }),
    caveats: [...new Set(scopes.flatMap(({ caveats }) => caveats))],
    tolerances: [...new Map(tolerances.map(one => [`${one.check} ${one.name}`, one])).values()],
  }
}

/** For the scope of a whole run: a node that was primary in any of its scenarios is not named. */
export function withUntestedNodes(all: Scope, scenarios: Scope[]): Scope {
  const combined = withSparedProxies(all, scenarios)
  const [first, ...others] = scenarios.flatMap(({ neverPrimary }) => (neverPrimary ? [neverPrimary] : []))
  const neverPrimary = first?.filter(node => others.every(nodes => nodes.includes(node))) ?? []
  if (neverPrimary.length === 0) return combined
  const caveat = `these nodes were never primary, so failover to them was not tested: ${neverPrimary.join(', ')}`
  return { ...combined, neverPrimary, caveats: [...combined.caveats, caveat] }
}

function sparedProxiesIn({ run, outline }: ObservedScenario): string[] {
  const nodes = run?.target?.nodes
  const proxies = Array.isArray(nodes) ? nodes.flatMap(node => (node?.role === 'proxy' ? node.name : [])) : []
  return proxies.filter(name => !outline.some(event => event.type === 'fault' && event.node === name))
}

function withSparedProxies(combined: Scope, [first, ...others]: Scope[]): Scope {
  const sparedProxies =
    first?.sparedProxies?.filter(node => others.every(one => one.sparedProxies?.includes(node))) ?? []
  if (sparedProxies.length === 0) return combined
  const caveat = `no fault hit these proxies, so their loss was not tested: ${sparedProxies.join(', ')}`
  return { ...combined, sparedProxies, caveats: [caveat, ...combined.caveats] }
}

/** The scenario's custom checks, and those of the system that this history is about. */
export function checksFor(view: ScenarioHead, { systems }: Glossary): readonly GlossaryCheck[] {
  const system = view.run?.target?.system ?? view.scenario?.split('/')[0] ?? ''
  return [...customChecksIn(view), ...(systems[system]?.checks ?? [])]
}

function notCheckedIn(
  view: ObservedScenario,
  verdicts: CheckVerdict[],
  { checks, without }: { checks: readonly GlossaryCheck[]; without: string[] },
): NotChecked[] {
  const judged = new Set(verdicts.map(({ check }) => check))
  const steps = view.outline.filter(isLeftOut)
  const unjudged = [
    ...Object.entries(view.run?.target?.notApplicable ?? {}).map(([check, reason]) => ({
      check,
      why: `not applicable: ${reason}`,
      notApplicable: true as const,
    })),
    ...(view.begin?.inapplicable ?? []).map(one => ({ ...one, notApplicable: true as const })),
    ...(view.begin?.unseen ?? []).flatMap(({ needsFault, ...one }) => (needsFault && !view.hasFault ? [] : one)),
    ...[...view.unwatched.keys()].flatMap(name => {
      const why = judged.has(name) || view.unusedChecks?.includes(name) ? undefined : view.unwatched.get(name)
      return why === undefined ? [] : [{ check: name, why }]
    }),
    ...steps.map(step => ({ check: step.check ?? '', ...reasonOf(step) })),
    ...without.map(check => ({ check, why: 'left out with --without' })),
    ...unlimitedIn(view),
  ].filter(({ check }) => !judged.has(check) && !isServiceId(check))
  return [
    ...untestedIn(view.run?.target).map(({ id, why, notApplicable }) => ({
      assertion: id,
      why,
      ...(notApplicable && { notApplicable }),
    })),
    ...withTitles(
      unjudged.filter((item, index) => unjudged.findIndex(({ check }) => check === item.check) === index),
      checks,
    ),
    ...steps
      .filter(({ check = '' }) => judged.has(check))
      .map(step => ({ assertion: assertionTitle(step), ...reasonOf(step) })),
  ]
}

function reasonOf({ unwatched, notApplicable }: StepEvent & { unwatched: string }): {
  why: string
  notApplicable?: true
} {
  return { why: unwatched, ...(notApplicable && { notApplicable }) }
}

/** The title of a step that was not checked, without the suffix that says so. */
function assertionTitle({ title, messages }: StepEvent): string {
  // Histories from before message ids have only the finished text, always with this suffix.
  if (!messages) return title.replace(/ \(not watched\)$/, '')
  const step = messages.find(({ id }) => id === 'step.not-checked')?.values?.step
  return typeof step === 'object' ? step.text : title
}

function isLeftOut(event: HistoryEvent): event is StepEvent & { unwatched: string } {
  return event.type === 'step' && event.unwatched !== undefined
}

export function sayTopics(notChecked: NotChecked[]): string {
  return sayFirst(topicsOf(notChecked, notCheckedName))
}

function saySkipped({ skipped = [] }: Scope & Partial<RunScope>): string[] {
  return skipped.length > 0 ? [`${count(skipped.length, 'scenario')} skipped`] : []
}
