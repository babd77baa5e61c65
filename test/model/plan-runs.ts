// Runs a test plan on the model cluster in several commands, with what `haywire run --resume` does between them.
import { readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { onTestFinished, vi } from 'vitest'
import { readExpectedFailures } from '../../app/catalogue/expected-failures.ts'
import { loadTestPlan } from '../../app/catalogue/test-plan/load.ts'
import type { Options } from '../../app/cli/run/options.ts'
import { ResumablePlan } from '../../app/cli/run/resume.ts'
import { glossary } from '../../app/run/glossary.ts'
import type { OpenTarget } from '../../app/targets/open-target.ts'
import { gravest } from '../../harness/exit-codes.ts'
import { acceptanceReportOf } from '../../reports/acceptance/index.ts'
import type { AcceptanceReport } from '../../reports/acceptance/report.ts'
import { writeReports } from '../../reports/index.ts'
import { endText } from '../../reports/terminal/end-text.ts'
import { openRun } from '../../reports/verdict/open-run.ts'
import { fileWith } from '../app/catalogue/test-plan/plans.ts'
import { temporaryFolder } from '../reports/literal.ts'
import { plainCase, type Case } from './case.ts'
import { targetOf } from './rig/target.ts'
import { simulate } from './simulate.ts'

/** One command. The first starts a run, and the others resume it. `items` replaces those that the cluster has. */
export interface Command extends Partial<
  Pick<Case, 'budget' | 'interruptAtMs' | 'items' | 'strict' | 'expectedFailures'>
> {
  cases?: string[]
}

export interface PlanOutcome {
  /** of the last command */
  exitCode: number
  console: string
  /** by case */
  results: Record<string, string>
  /** the run folders, oldest first */
  folders: string[]
}

export async function runPlan(file: string, commands: Command[], always: Partial<Case> = {}): Promise<PlanOutcome> {
  const parent = temporaryFolder()
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  onTestFinished(() => stderr.mockRestore())
  const outcome: PlanOutcome = { exitCode: 0, console: '', results: {}, folders: [] }
  let items: string[] = []
  for (const { cases, ...command } of commands) {
    stderr.mockClear()
    const given = plainCase(file, { items, limits: { recoveryWatch: 2000 }, ...always, ...command })
    const plan = await planFor(given, cases, outcome.folders.at(-1))
    const scenarios = plan.choose()
    const keepIn = scenarios.length > 0 ? join(parent, `run-${outcome.folders.length + 1}`) : undefined
    let own: Pick<PlanOutcome, 'exitCode' | 'console'> = { exitCode: 0, console: '' }
    if (keepIn !== undefined) {
      const seed = plan.seedFor(scenarios)
      const ended = await simulate({ ...given, seed }, { keepIn, scenarios, lineage: plan })
      const startedAt = ended.events.find(event => event.type === 'run')?.clock.utc
      const { exitCode, verdict, scenarios: results, outages } = ended
      const about = { run: basename(keepIn), target: 'model', seed, startedAt, versions: {}, again: 'again' }
      writeFileSync(join(keepIn, 'run.json'), JSON.stringify({ verdict, scenarios: results, outages, ...about }))
      const { run } = openRun(keepIn, glossary())
      own = { exitCode, console: endText(keepIn, run, glossary()) }
      items = ended.items
      outcome.folders.push(keepIn)
      outcome.results = Object.fromEntries(plan.casesAfter(keepIn).cases.map(({ id, result }) => [id, result]))
    }
    outcome.exitCode = gravest([own.exitCode as 0, plan.conclude(keepIn)])
    outcome.console = [own.console, ...stderr.mock.calls.map(([text]) => String(text))].join('\n')
  }
  return outcome
}

export function acceptanceOf({ folders }: PlanOutcome): Promise<AcceptanceReport> {
  const options = { details: {}, language: 'en', paper: 'a4', haywire: '1.0.0', key: undefined } as const
  return acceptanceReportOf(new Map(folders.map(folder => [basename(folder), folder])), options, glossary())
}

/** The console, and the reports of the last run. */
export async function outputsOf({ console, folders }: PlanOutcome): Promise<string[]> {
  const folder = folders.at(-1) ?? ''
  await writeReports(folder, { glossary: glossary(), allureReport: false })
  return [console, ...['report.html', 'junit.xml', 'summary.md'].map(name => readFileSync(join(folder, name), 'utf8'))]
}

async function planFor(given: Case, cases: string[] | undefined, resume: string | undefined): Promise<ResumablePlan> {
  const target = targetOf(given)
  const [file = ''] = given.scenarios
  const all = await loadTestPlan(file, target, cases)
  const entries = given.expectedFailures && fileWith(given.expectedFailures, 'known.yaml')
  return ResumablePlan.of({
    options: {
      resume,
      case: cases,
      strict: given.strict,
      defect: [],
      without: [],
      language: 'en',
    } as unknown as Options,
    names: [file],
    usual: { name: 'model', system: target.system, described: target } as OpenTarget,
    all,
    defects: [],
    without: [],
    expectedFailures: entries ? await readExpectedFailures(entries, target, all) : undefined,
  }) as ResumablePlan
}
