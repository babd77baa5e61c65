// The tests of one JUnit suite: checks and assertions, or for a case of a test plan its numbered steps and its checks.
import type { Outcome } from '../../harness/history/history.ts'
import { quotedEvidence } from '../evidence.ts'
import type { Report, ScenarioReport } from '../model.ts'
import { plain } from '../redact.ts'
import type { CaseResults } from '../test-plan/results.ts'
import { resultWords, sayAttested } from '../test-plan/words.ts'
import { sayReasons } from '../verdict/reasons.ts'
import { endingOf } from './case-entries.ts'
import { skippedIn, sayExcuse, type Counting } from './run-entries.ts'
import { stepNamer } from './stable-names.ts'

export interface Case {
  name: string
  classname: string
  seconds: number
  outcome: Outcome | 'skipped'
  message: string
  text: string
  /** the text is also written if it passed */
  keepsText?: boolean
  /** the check that it counts toward */
  check?: string | undefined
}

export function casesOf(entry: Counting): Case[] {
  const { scenario, report, planCase, path } = entry
  // CI servers split a class name at its dots, which would tear an id such as 5.10 apart.
  const classname = (planCase ? scenario.id.replaceAll('.', '_') : scenario.id).replace('/', '.')
  const checks = scenario.checks.map((check): Case => ({
    name: check.name,
    check: check.name,
    classname: `${classname}.checks`,
    seconds: 0,
    outcome: check.verdict,
    message: firstLine(`${check.title}: ${check.why}`),
    text: [check.statement, check.why].filter(Boolean).join('\n'),
  }))
  const skipped = skippedIn(scenario, report).map(({ name, why }): Case => ({
    name,
    classname: `${classname}.checks`,
    seconds: 0,
    outcome: 'skipped',
    message: firstLine(why),
    text: why,
  }))
  const parts = planCase?.steps.length
    ? [...numberedSteps(planCase, path, classname), ...checks, ...skipped]
    : [...checks, ...skipped, ...assertions(scenario, report, classname)]
  const cases = parts.map(one =>
    skippedIfExpected(
      one.outcome === 'fail' && scenario.flaky ? { ...one, message: `flaky: ${one.message}` } : one,
      entry,
    ),
  )
  const outcome =
    scenario.countsAs === 'pass' ? 'skipped' : (outcomes[scenario.countsAs ?? scenario.ending] ?? 'unknown')
  if (!planCase && cases.some(one => one.outcome === outcome)) return cases
  // A plan's case always has a test of its own, and a scenario if no check or step reflects its result.
  const text = sayReasons(scenario.reasons)
  const message = sayExcuse(entry) ?? (firstLine(text) || scenario.ending)
  return [...cases, { name: scenario.title, classname, seconds: 0, outcome, message, text }]
}

/** As pytest does with `xfail`, because JUnit has no other state that is neither passed nor red. */
function skippedIfExpected(test: Case, entry: Counting): Case {
  const { outcome, check, message } = test
  const excuse = (outcome === 'fail' ? sayExcuse(entry, check) : undefined) ?? sayExcuse(entry)
  if (excuse === undefined || outcome === 'pass' || outcome === 'skipped') return test
  return { ...test, outcome: 'skipped', message: `${excuse}: ${message}` }
}

function assertions(scenario: ScenarioReport, report: Report, classname: string): Case[] {
  const steps = scenario.stages
    .flatMap(stage => stage.steps)
    .filter(step => step.outcome !== undefined || (step.check !== undefined && step.to === undefined))
  const nameOf = stepNamer(report)
  return steps.map((step): Case => ({
    name: nameOf(step.title),
    check: step.check,
    classname: `${classname}.steps`,
    seconds: ((step.to ?? step.from) - step.from) / 1000,
    outcome: step.outcome ?? 'unknown',
    message: step.outcome === undefined ? 'never ended' : firstLine(step.observed ?? ''),
    keepsText: step.attested !== undefined,
    text: [
      `step ${step.step.split('#')[1] ?? step.step}: ${step.title}`,
      `check: ${step.check ?? '–'}`,
      `expected: ${step.expected ?? '–'}`,
      `observed: ${step.observed ?? '–'}`,
      ...(step.attested ? [sayAttested(step.attested)] : []),
      ...step.evidence.map(({ path }) => `evidence: ${path}`),
    ].join('\n'),
  }))
}

function numberedSteps({ id, steps }: CaseResults, folder: string, classname: string): Case[] {
  return steps.map(({ number, title, result, expected, observed, attested, evidence, parts, from = 0, to = from }) => ({
    name: `${id} step ${number}: ${title}`,
    check: parts.find(({ outcome, check }) => outcome === 'fail' && check !== undefined)?.check,
    classname: `${classname}.steps`,
    seconds: (to - from) / 1000,
    outcome: outcomes[endingOf[result]] ?? 'unknown',
    message: firstLine(observed.join('; ')) || resultWords[result],
    keepsText: true,
    text: [
      ...expected.map(text => `expected: ${text}`),
      ...observed.map(text => `observed: ${text}`),
      ...(attested ? [sayAttested(attested)] : []),
      ...quotedEvidence(evidence, folder),
    ].join('\n'),
  }))
}

const outcomes: Partial<Record<ScenarioReport['ending'], Case['outcome']>> = {
  pass: 'pass',
  fail: 'fail',
  skipped: 'skipped',
}

function firstLine(text: string): string {
  return plain(text).split('\n')[0]?.slice(0, 300) ?? ''
}
