// Writes junit.xml: a suite for each scenario, and a case for each check and assertion. Inconclusive is an error.
import type { Outcome } from '../../harness/history/history.ts'
import type { Report, ScenarioReport } from '../model.ts'
import { plain } from '../redact.ts'
import { sayReasons } from '../verdict/reasons.ts'
import { sayScope } from '../verdict/scope.ts'
import { entriesOf, skippedIn, type Counting } from './run-entries.ts'
import { stableTarget, stepNamer } from './stable-names.ts'

interface Case {
  name: string
  classname: string
  seconds: number
  outcome: Outcome | 'skipped'
  message: string
  text: string
}

/** Valid against the schema of Jenkins' xUnit plugin (junit-10.xsd). */
export function junitXml(report: Report, counting?: Counting[]): string {
  const suites = entriesOf(report, counting).map(one => ({ ...one, cases: casesOf(one.scenario, one.report) }))
  const all = suites.flatMap(({ cases }) => cases)
  const name = `haywire ${stableTarget(report.target)}`
  return `<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="${attribute(name)}" ${counts(all)} time="${seconds(report.lengthMs)}">
${suites.map(({ report, scenario, cases }, index) => suite(report, scenario, cases, index)).join('')}</testsuites>
`
}

function casesOf(scenario: ScenarioReport, report: Report): Case[] {
  const classname = scenario.id.replace('/', '.')
  const checks = scenario.checks.map((check): Case => ({
    name: check.name,
    classname: `${classname}.checks`,
    seconds: 0,
    outcome: check.verdict,
    message: firstLine(`${check.title}: ${check.why}`),
    text: [check.statement, check.why].filter(Boolean).join('\n'),
  }))
  const steps = scenario.stages
    .flatMap(stage => stage.steps)
    .filter(step => step.outcome !== undefined || (step.check !== undefined && step.to === undefined))
  const nameOf = stepNamer(report)
  const asserted = steps.map((step): Case => ({
    name: nameOf(step.title),
    classname: `${classname}.steps`,
    seconds: ((step.to ?? step.from) - step.from) / 1000,
    outcome: step.outcome ?? 'unknown',
    message: step.outcome === undefined ? 'never ended' : firstLine(step.observed ?? ''),
    text: [
      `step ${step.step.split('#')[1] ?? step.step}: ${step.title}`,
      `check: ${step.check ?? '–'}`,
      `expected: ${step.expected ?? '–'}`,
      `observed: ${step.observed ?? '–'}`,
      ...step.evidence.map(({ path }) => `evidence: ${path}`),
    ].join('\n'),
  }))
  const skipped = skippedIn(scenario, report).map(({ name, why }): Case => ({
    name,
    classname: `${classname}.checks`,
    seconds: 0,
    outcome: 'skipped',
    message: firstLine(why),
    text: why,
  }))
  const cases = [...checks, ...skipped, ...asserted]
  const outcome = outcomes[scenario.ending] ?? 'unknown'
  if (cases.some(one => one.outcome === outcome)) return cases
  // If no check or step reflects the scenario's result, it needs a case of its own.
  const text = sayReasons(scenario.reasons)
  const message = firstLine(text) || scenario.ending
  return [...cases, { name: scenario.title, classname, seconds: 0, outcome, message, text }]
}

const outcomes: Partial<Record<ScenarioReport['ending'], Case['outcome']>> = {
  pass: 'pass',
  fail: 'fail',
  skipped: 'skipped',
}

function suite(report: Report, scenario: ScenarioReport, cases: Case[], index: number): string {
  const properties = {
    scenario: scenario.id,
    verdict: scenario.ending,
    ...(scenario.stages.length > 0 ? { scope: sayScope(scenario.scope) } : {}),
    ...Object.fromEntries(scenario.scope.caveats.map((caveat, number) => [`caveat.${number + 1}`, caveat])),
    run: report.run,
    target: report.target.name,
    seed: String(report.seed),
    again: report.again,
    rows: scenario.rows
      .filter(({ outcome }) => outcome === 'pass')
      .map(({ id }) => id)
      .join(' '),
    ...Object.fromEntries(
      scenario.outages.map((outage, number) => [
        `outage.${number + 1}`,
        `${outage.ms} ms +- ${outage.errorMs} ms after ${outage.title}${outage.breakdown && ` (${outage.breakdown})`}`,
      ]),
    ),
  }
  return `  <testsuite name="${attribute(scenario.title)}" id="${index}" package="${attribute(scenario.id)}" ${counts(cases)} skipped="${countOf(cases, 'skipped')}" time="${seconds(scenario.to - scenario.from)}" timestamp="${timestamp(report.startedAt, scenario.from)}" hostname="${attribute(stableTarget(report.target))}">
    <properties>
${Object.entries(properties)
  .map(([name, value]) => `      <property name="${attribute(name)}" value="${attribute(value)}"/>\n`)
  .join('')}    </properties>
${cases.map(testcase).join('')}  </testsuite>
`
}

const elements = { fail: ['failure', 'broken'], unknown: ['error', 'inconclusive'] } as const

function testcase({ name, classname, seconds: length, outcome, message, text }: Case): string {
  const open = `    <testcase name="${attribute(name)}" classname="${attribute(classname)}" time="${length.toFixed(3)}"`
  if (outcome === 'pass') return `${open}/>\n`
  if (outcome === 'skipped') return `${open}>\n      <skipped message="${attribute(message)}"/>\n    </testcase>\n`
  const [element, type] = elements[outcome]
  return `${open}>\n      <${element} type="${type}" message="${attribute(message)}">${content(text)}</${element}>\n    </testcase>\n`
}

function counts(cases: Case[]): string {
  return `tests="${cases.length}" failures="${countOf(cases, 'fail')}" errors="${countOf(cases, 'unknown')}"`
}

function countOf(cases: Case[], outcome: Case['outcome']): number {
  return cases.filter(one => one.outcome === outcome).length
}

function seconds(ms: number): string {
  return (ms / 1000).toFixed(3)
}

function timestamp(startedAt: string, ms: number): string {
  return new Date(Date.parse(startedAt) + ms).toISOString().slice(0, 19)
}

function firstLine(text: string): string {
  return plain(text).split('\n')[0]?.slice(0, 300) ?? ''
}

/** XML also forbids U+FFFE and U+FFFF, which `plain` keeps. */
function content(text: string): string {
  return plain(text)
    .replaceAll(/[\uFFFE\uFFFF]/g, '')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
}

function attribute(text: string): string {
  return content(text).replaceAll('"', '&quot;').replaceAll('\n', '&#10;').replaceAll('\t', '&#9;')
}
