// Writes junit.xml: a suite for each scenario, or for each case of a test plan. Inconclusive is an error.
import { plain } from '../redact.ts'
import { sayOtherOutage, withStart } from '../say.ts'
import type { RunReport } from '../test-plan/results.ts'
import { sayScope } from '../verdict/scope.ts'
import { notTestedLines } from '../verdict/untested.ts'
import { attemptLines } from './case-entries.ts'
import { casesOf, type Case } from './junit-cases.ts'
import { entriesOf, type Counting } from './run-entries.ts'
import { stableTarget } from './stable-names.ts'
import { expectedLines } from '../verdict/qualified.ts'

/** Valid against the schema of Jenkins' xUnit plugin (junit-10.xsd). */
export function junitXml(report: RunReport, counting?: Counting[]): string {
  const suites = entriesOf(report, counting).map(one => ({ ...one, cases: casesOf(one) }))
  const all = suites.flatMap(({ cases }) => cases)
  const name = `${report.plan?.title ?? 'haywire'} ${stableTarget(report.target)}`
  return `<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="${attribute(name)}" ${counts(all)} time="${seconds(report.lengthMs)}">
${suites.map(suite).join('')}</testsuites>
`
}

function suite({ report, scenario, planCase, cases }: Counting & { cases: Case[] }, index: number): string {
  const properties = {
    scenario: scenario.id,
    verdict: scenario.ending,
    ...(scenario.flaky && { flaky: 'true' }),
    ...(scenario.expected !== undefined && { expected: scenario.expected }),
    ...(planCase && {
      case: planCase.id,
      attested: String(planCase.attested),
      ...Object.fromEntries(attemptLines(planCase).map((line, number) => [`attempt.${number + 1}`, line])),
      ...Object.fromEntries(
        notTestedLines(scenario.scope, []).map((line, number) => [`not-tested.${number + 1}`, line]),
      ),
    }),
    ...(scenario.stages.length > 0 ? { scope: sayScope(scenario.scope) } : {}),
    ...Object.fromEntries(scenario.scope.caveats.map((caveat, number) => [`caveat.${number + 1}`, caveat])),
    ...Object.fromEntries(
      expectedLines(scenario.scope).map((line, number) => [`expected-failure.${number + 1}`, line]),
    ),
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
        `${outage.ms} ms +- ${outage.errorMs} ms after ${withStart(outage.title, outage)}${outage.breakdown && ` (${outage.breakdown})`}`,
      ]),
    ),
    ...Object.fromEntries(
      scenario.outages
        .flatMap(({ further = [], title }) => further.map(one => sayOtherOutage(one, title)))
        .map((text, number) => [`further-outage.${number + 1}`, text]),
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

function testcase({ name, classname, seconds: length, outcome, message, text, keepsText }: Case): string {
  const open = `    <testcase name="${attribute(name)}" classname="${attribute(classname)}" time="${length.toFixed(3)}"`
  if (outcome === 'pass' && keepsText)
    return `${open}>\n      <system-out>${content(text)}</system-out>\n    </testcase>\n`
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
