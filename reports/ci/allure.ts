// Writes a run's Allure results and, if Java is installed, generates the Allure report from them.
import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, rmSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, extname, join, resolve } from 'node:path'
import { promisify } from 'node:util'
import { Stage, Status, type Attachment, type TestResult } from 'allure-js-commons'
import { FileSystemWriter } from 'allure-js-commons/sdk/reporter'
import { sayMs } from '../../harness/time/duration.ts'
import type { Evidence } from '../../harness/history/history.ts'
import { sayTested } from '../cluster-kind.ts'
import { Exhibits, judgedLinesOf, pictureDataOf, sayLine, textIn, type Exhibit } from '../evidence.ts'
import { sayDataLoss } from '../html/words.ts'
import type { ScenarioReport } from '../model.ts'
import { oneLine, plain } from '../redact.ts'
import { sayCounted, sayOtherOutage, sayOutage, triedIn } from '../say.ts'
import type { CaseResults, PlanResults, RunReport } from '../test-plan/results.ts'
import { sayReasons } from '../verdict/reasons.ts'
import { sayScope } from '../verdict/scope.ts'
import { notTestedLines } from '../verdict/untested.ts'
import { allureSteps, statusOf, type RunAccess } from './allure-steps.ts'
import { attemptLines } from './case-entries.ts'
import { entriesOf, skippedIn, sayExcuse, type Counting } from './run-entries.ts'
import { stableTarget } from './stable-names.ts'
import { unpackAllureHistory } from './allure-history.ts'
import { displayId } from '../../harness/history/stored-ids.ts'
import { withPlainIds } from '../plain-ids.ts'
import { expectedLines } from '../verdict/qualified.ts'

const categories = [
  { name: 'A check failed', matchedStatuses: [Status.FAILED] },
  {
    name: 'A fault did not take effect or was not healed',
    // Must be valid both in Java (Allure 2) and in JavaScript (Allure 3).
    messageRegex: String.raw`[\s\S]*every-fault-proven-and-healed[\s\S]*`,
    matchedStatuses: [Status.BROKEN],
  },
  { name: 'Inconclusive: not enough evidence', matchedStatuses: [Status.BROKEN] },
  { name: 'Expected failures', messageRegex: String.raw`expected failure[\s\S]*`, matchedStatuses: [Status.SKIPPED] },
  {
    name: 'Skipped: not run, or not supported by the target',
    messageRegex: String.raw`^(?!expected failure)[\s\S]*`,
    matchedStatuses: [Status.SKIPPED],
  },
]

/** Replaces `allure-results/`. */
export function writeAllureResults(report: RunReport, runDir: string, counting?: Counting[]): void {
  const resultsDir = join(runDir, 'allure-results')
  rmSync(resultsDir, { recursive: true, force: true })
  mkdirSync(resultsDir, { recursive: true })
  const writer = new FileSystemWriter({ resultsDir })
  for (const entry of entriesOf(report, counting)) {
    const { scenario, report: own, path } = entry
    const folder = resolve(runDir, path)
    const exhibits = new Exhibits(folder, Infinity)
    const result = resultOf(entry, report.plan, {
      at: t => Math.round(Date.parse(own.startedAt) + t),
      attach: evidence => attachment(evidence, folder, exhibits, writer),
      judgedLines: evidence => (evidence.judgedLines ? judgedLinesOf(exhibits.read(evidence)) : []),
    })
    for (const one of [result, ...skippedResults(scenario, own, result)]) writer.writeResult(one)
  }
  writer.writeEnvironmentInfo({
    verdict: report.ending,
    scope: oneLine(sayScope(report.scope)),
    target: report.target.name,
    tested: oneLine(sayTested(report)),
    system: displayId('system', report.target.system),
    ...Object.fromEntries(report.target.endpoints.map(({ name, address }) => [name, address])),
    seed: String(report.seed),
    run: report.run,
    again: withPlainIds(report.again),
    ...report.versions,
  })
  writer.writeCategoriesDefinitions(categories)
}

function resultOf(entry: Counting, plan: RunReport['plan'], run: RunAccess): TestResult {
  const { scenario, report, planCase } = entry
  const group = plan?.title ?? displayId('system', scenario.system)
  const label = (name: string, value: string): { name: string; value: string } => ({ name, value: oneLine(value) })
  const target = stableTarget(report.target)
  const { flaky } = scenario
  const excuse = sayExcuse(entry)
  const reasons = [...(excuse && planCase ? [{ why: excuse }] : []), ...scenario.reasons]
  return {
    uuid: idOf(`${report.run} ${scenario.id}`),
    historyId: idOf(`${target} ${scenario.id}`),
    testCaseId: idOf(scenario.id),
    fullName: scenario.id,
    name: oneLine(scenario.title),
    description: withPlainIds(descriptionOf(entry)),
    status: excuse ? Status.SKIPPED : statusOf[scenario.countsAs ?? scenario.ending],
    statusDetails:
      reasons.length === 0 ? {} : { message: withPlainIds(plain(sayReasons(reasons))), ...(flaky && { flaky }) },
    stage: Stage.FINISHED,
    start: run.at(scenario.from),
    stop: run.at(scenario.to),
    labels: [
      label('epic', group),
      label('feature', scenario.title),
      ...scenario.rows.map(({ id }) => label('story', id)),
      ...scenario.rows.map(({ id }) => label('tag', id)),
      label('parentSuite', group),
      label('suite', plan && planCase ? suiteOf(planCase, plan) : displayId('scenario', scenario.id)),
      ...(planCase?.attested ? [label('tag', 'attested')] : []),
      ...(flaky ? [label('tag', 'flaky')] : []),
      label('host', target),
      label('framework', 'haywire'),
      label('severity', 'critical'),
    ],
    links: [],
    parameters: [
      { name: 'target', value: target },
      { name: 'seed', value: String(report.seed), excluded: true },
      ...scenario.limits.map(({ name, limit }) => ({ name, value: String(limit), excluded: true })),
    ],
    steps: allureSteps(entry, run),
    attachments: [],
  }
}

/** Allure sorts suites by name, which would put 5.10 before 5.9, so the name starts with the case's place. */
function suiteOf(planCase: CaseResults, { cases }: PlanResults): string {
  const place = String(cases.indexOf(planCase) + 1).padStart(String(cases.length).length, '0')
  return `${place} of ${cases.length}: ${planCase.id}`
}

/** What was not checked is a skipped test of its own, so that Allure's overview counts it. */
function skippedResults(scenario: ScenarioReport, report: RunReport, result: TestResult): TestResult[] {
  return skippedIn(scenario, report).map(({ name, why }, index) => ({
    ...result,
    uuid: idOf(`${result.uuid} ${index}`),
    historyId: idOf(`${result.historyId} ${name}`),
    testCaseId: idOf(`${scenario.id} ${name}`),
    fullName: `${scenario.id} ${oneLine(name)}`,
    name: oneLine(displayId('check', name)),
    description: '',
    status: Status.SKIPPED,
    statusDetails: { message: plain(why) },
    start: result.stop,
    labels: result.labels.filter(({ name }) => name !== 'story' && name !== 'tag'),
    steps: [],
  }))
}

/** Allure renders the description as Markdown, which may contain HTML, so both are escaped. */
function descriptionOf({ scenario, planCase }: Counting): string {
  const { expected, outages, made, rows, scope, stages } = scenario
  const lines = [
    ...(expected === undefined ? [] : [`Expected: ${expected}`]),
    ...(planCase ? attemptLines(planCase) : []),
    ...(stages.length > 0 ? [sayScope(scope)] : []),
    ...(planCase ? notTestedLines(scope, []) : []),
    ...expectedLines(scope),
    ...scope.caveats,
    ...outages.map(
      outage =>
        `Outage after ${outage.title}: ${sayOutage(outage.ms, outage.errorMs)}${sayCounted(outage)}${outage.boundMs === undefined ? '' : `, limit ${sayMs(outage.boundMs)}`}${outage.breakdown && ` (${outage.breakdown})`}`,
    ),
    ...outages.flatMap(({ further = [], title }) =>
      further.map(one => `Further outage: ${sayOtherOutage(one, title)}`),
    ),
    ...made
      .filter(tally => triedIn(tally) > 0)
      .map(
        ({ thing, acknowledged, refused, unknown, lost, dataLoss }) =>
          `${thing}s: ${acknowledged} acknowledged, ${refused} refused, ${unknown} unknown, lost: ${lost === null ? 'not read back' : lost.length}` +
          (dataLoss ? ` (${sayDataLoss(dataLoss)})` : ''),
      ),
    ...(rows.length > 0
      ? [
          `Requirements verified: ${
            rows
              .filter(({ outcome }) => outcome === 'pass')
              .map(({ id }) => id)
              .join(', ') || 'none'
          }`,
        ]
      : []),
  ]
  return lines
    .map(line => `- ${oneLine(line).replaceAll(/[&<>[\]`*_]/g, character => `&#${character.charCodeAt(0)};`)}`)
    .join('\n')
}

/** Allure's report embeds its attachments, so they have only what report.html shows. */
function attachment(evidence: Evidence, runDir: string, exhibits: Exhibits, writer: FileSystemWriter): Attachment[] {
  const exhibit = exhibits.read(evidence)
  const isPicture = exhibit.kind === 'picture'
  const source = `${idOf(`${runDir} ${evidence.path}`)}-attachment${isPicture ? extname(evidence.path) : '.txt'}`
  writer.writeAttachment(source, contentOf(exhibit))
  return [{ name: oneLine(evidence.title), type: isPicture ? evidence.contentType : 'text/plain', source }]
}

function contentOf(exhibit: Exhibit): Buffer {
  if (exhibit.kind === 'picture') return pictureDataOf(exhibit)
  const shown = exhibit.kind === 'lines' ? exhibit.lines.map(sayLine) : exhibit.kind === 'text' ? [textIn(exhibit)] : []
  return Buffer.from([...shown, `The whole file is ${exhibit.path} in the run's folder.`].join('\n'))
}

/** Ids are deterministic, so regenerated results replace the old ones. */
function idOf(text: string): string {
  const hash = createHash('sha256').update(text).digest('hex')
  return [hash.slice(0, 8), hash.slice(8, 12), hash.slice(12, 16), hash.slice(16, 20), hash.slice(20, 32)].join('-')
}

const generateLimitMs = 120_000
/** The JVM runs for only two seconds, so its optimizing compiler costs more than it saves. */
const quickStart = '-XX:TieredStopAtLevel=1 -XX:+UseSerialGC'

/** Where the Allure report is, or why there is none. */
export interface AllureReport {
  generated: boolean
  message: string
}

/** Generates `allure-report/index.html`, which opens as a file. Missing Java is reported, and fails nothing. */
export async function generateAllureReport(runDir: string): Promise<AllureReport> {
  const run = promisify(execFile)
  try {
    const commandline = dirname(createRequire(import.meta.url).resolve('allure-commandline/package.json'))
    const allure = join(commandline, 'dist', 'bin', process.platform === 'win32' ? 'allure.bat' : 'allure')
    await run(
      allure,
      [
        'generate',
        join(runDir, 'allure-results'),
        '--output',
        join(runDir, 'allure-report'),
        '--clean',
        '--single-file',
      ],
      {
        timeout: generateLimitMs,
        env: {
          ...process.env,
          // Java decodes paths by the locale, and that of a CI job may be unset or not installed.
          LC_ALL: 'C.UTF-8',
          ALLURE_NO_ANALYTICS: 'true',
          JAVA_OPTS: `${quickStart} ${process.env.JAVA_OPTS ?? ''}`,
        },
      },
    )
  } catch (error) {
    const java = process.env.JAVA_HOME ? join(process.env.JAVA_HOME, 'bin', 'java') : 'java'
    const there = await run(java, ['-version'], { timeout: 10_000 }).then(
      () => true,
      () => false,
    )
    return {
      generated: false,
      message: there
        ? `no Allure report: allure-commandline failed: ${plain((error as { stderr?: string }).stderr || (error as Error).message).trim()}`
        : `no Allure report: it needs Java 8 or newer, and ${java} does not run. ` +
          'The results are in allure-results/. Install Java, then run `haywire report`.',
    }
  }
  const page = join(runDir, 'allure-report', 'index.html')
  if (!existsSync(page)) return { generated: false, message: 'no Allure report: allure-commandline wrote none' }
  unpackAllureHistory(page)
  return { generated: true, message: page }
}
