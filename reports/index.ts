// Writes all reports of a run from its folder: report.html and the files for CI servers.
import { existsSync, globSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { generateAllureReport, writeAllureResults, type AllureReport } from './ci/allure.ts'
import { Exhibits } from './evidence.ts'
import type { Baseline } from './html/baseline.ts'
import type { KnownFailure } from './html/known-failures.ts'
import { logFile } from './html/logs/log-file.ts'
import { htmlReport, type PageOptions } from './html/report.ts'
import { junitXml } from './ci/junit.ts'
import { prometheusText } from './ci/metrics.ts'
import { stableTarget } from './ci/stable-names.ts'
import { markdownSummary } from './ci/summary.ts'
import { reportOf, type Glossary } from './model.ts'
import type { Counting } from './ci/run-entries.ts'
import type { RunFile } from './run-file.ts'
import { planIn } from './test-plan/attempts.ts'
import { openPlan } from './test-plan/open-plan.ts'
import type { RunReport } from './test-plan/results.ts'
import type { JudgedRun } from './verdict/conclusion.ts'
import { openConcluded, type Opening } from './verdict/open-run.ts'
import { requirementResults } from './verdict/requirements.ts'

export { hasResult, isRunFolder, readConcluded } from './run-file.ts'

interface WrittenReports {
  /** the verdict that the reports show */
  run: JudgedRun
  html: string
  junit: string
  allureResults: string
  /** settles when the Allure report is generated, which takes a few seconds */
  allure: Promise<AllureReport>
}

/** Redact the folder first, so that no secret can reach a report. */
export async function writeReports(
  runDir: string,
  {
    glossary,
    earlier = [],
    baselines,
    known,
    allureReport = true,
    ...opening
  }: Opening & {
    glossary: Glossary
    /** earlier nightly runs, for the trend chart */
    earlier?: RunFile[]
    /** by scenario id, a passing run that report.html compares with */
    baselines?: Map<string, Baseline>
    known?: KnownFailure[]
    /** whether to generate Allure's HTML report, which takes a few seconds */ allureReport?: boolean
  },
): Promise<WrittenReports> {
  const { run, report, counting, page } = read(runDir, glossary, opening)
  const html = join(runDir, 'report.html')
  const junit = join(runDir, 'junit.xml')
  writeAllureResults(report, runDir, counting)
  // Java runs while the other reports are written.
  const allure = allureReport
    ? generateAllureReport(runDir)
    : Promise.resolve({
        generated: false,
        message: 'the Allure report was left out to save time; `haywire report` generates it',
      })
  const saveLogs = (content: string): void => writeFileSync(join(runDir, logFile), content, { mode: 0o600 })
  writeFileSync(html, page({ nights: earlier.length > 0 ? [...earlier, run] : [], baselines, known, saveLogs }))
  writeFileSync(junit, junitXml(report, counting))
  const target = stableTarget(report.target)
  writeFileSync(join(runDir, 'summary.md'), markdownSummary(run, report))
  writeFileSync(join(runDir, 'metrics.prom'), prometheusText(run, target))
  return { run, html, junit, allureResults: join(runDir, 'allure-results'), allure }
}

/** Writes the reports again for a run that has several parts, so that they show the verdict of all parts together. */
export async function writeConcludedReports(
  runDir: string,
  glossary: Glossary,
  allureReport = existsSync(join(runDir, 'allure-report')),
): Promise<void> {
  // An earlier Allure report would show an outdated verdict.
  rmSync(join(runDir, 'allure-report'), { recursive: true, force: true })
  const { allure } = await writeReports(runDir, { glossary, allureReport })
  // CI servers look for all files of these names, and would count each part twice.
  for (const file of globSync('retakes/**/{junit.xml,summary.md,metrics.prom}', { cwd: runDir }))
    rmSync(join(runDir, file))
  await allure
}

function read(
  runDir: string,
  glossary: Glossary,
  opening: Opening,
): { run: JudgedRun; report: RunReport; counting: Counting[]; page(options: PageOptions): string } {
  const { parts, run } = openConcluded(runDir, glossary, opening)
  const [{ history, run: first }, ...others] = parts
  const own = reportOf(history, first, glossary)
  const plan = planIn({ history }) && openPlan(runDir, glossary, opening)
  const report = { ...(run.takes ? reportOf(history, run, glossary) : own), plan }
  const reports = new Map([
    ['.', own],
    ...others.map(part => [part.path, reportOf(part.history, part.run, glossary)] as const),
  ])
  const counting = run.scenarios.flatMap(({ id, flaky, scope: { caveats } }): Counting[] => {
    const path = run.takes?.[id] ?? '.'
    // A scenario whose cluster never came up is recorded only in conclusion.json.
    const from = [reports.get(path), report].find(one => one?.scenarios.some(scenario => scenario.id === id))
    const scenario = from?.scenarios.find(one => one.id === id)
    return from && scenario
      ? [
          {
            report: from,
            scenario: { ...scenario, flaky, scope: { ...scenario.scope, caveats } },
            path: from === report ? '.' : path,
          },
        ]
      : []
  })
  const { ending, exitCode, reasons, scope, damage, runChecks, made, again, versions } = report
  const productVersions = [...new Set(counting.flatMap(one => one.report.productVersions))]
  const requirements =
    plan?.requirements ??
    requirementResults([
      ...counting.flatMap(({ scenario }) => scenario.rows),
      ...own.requirements.map(one => ({ ...one, outcome: undefined })),
    ])
  const shown = {
    ...own,
    plan,
    ending,
    exitCode,
    reasons,
    scope,
    damage,
    runChecks,
    made,
    requirements,
    again,
    versions,
    productVersions,
  }
  return {
    run,
    report: { ...report, requirements, productVersions },
    counting,
    page: options => htmlReport(shown, new Exhibits(runDir), { ...options, concluded: run }),
  }
}
