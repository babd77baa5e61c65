// `haywire run PLAN --resume`: which cases are run, the result of the whole plan, and the command that continues it.
import { randomInt } from 'node:crypto'
import type { TestPlanEvent } from '../../../harness/history/history.ts'
import { oneLine } from '../../../reports/redact.ts'
import type { PlanRun } from '../../../reports/test-plan/earlier-runs.ts'
import { targetEdits } from '../../../reports/test-plan/edits.ts'
import type { CatalogueEntry } from '../../catalogue/catalogue.ts'
import { chainsOf } from '../../catalogue/test-plan/chains.ts'
import { testPlanOf, type PlannedCases } from '../../catalogue/test-plan/in-run.ts'
import { makesData, withMakers } from '../../catalogue/test-plan/shared-data.ts'
import { exitCodes, type ExitCode } from '../../exit.ts'
import type { Lineage } from '../../run/begin.ts'
import { standingOf, type PlanStanding } from '../../run/plan-standing.ts'
import { commandLine, rerunCommand } from '../../run/rerun-command.ts'
import { clusterIdentity, resumedRuns, targetDigestsOf } from '../../run/resumed-runs.ts'
import { say, type Asked } from './asked.ts'
import { hasResult } from '../../../reports/run-file.ts'
import { recordLastFailures } from '../../run/killed.ts'
import { isActive } from '../../run/resumed-suite.ts'

/** A run of a test plan, with the earlier runs that it continues, if any. */
export class ResumablePlan implements Lineage {
  readonly cluster: string[]
  readonly targetDigests: Record<string, string>
  readonly earlier: PlanRun[]
  /** by scenario, how long its longest earlier attempt took; known after `choose` */
  tookMs = new Map<string, number>()
  readonly #asked: Asked
  readonly #plan: TestPlanEvent
  readonly #file: PlannedCases['plan']
  /** the latest seed, which gives `$HAYWIRE_UNIQUE`, and the cases that have begun with it */
  #latest: { seed: number; cases: string[] } | undefined

  /** Undefined if no test plan is run. Throws ExitError 2 if the run to resume does not fit. */
  static of(asked: Asked): ResumablePlan | undefined {
    const planned = testPlanOf(asked.all)
    return planned && new ResumablePlan(asked, planned)
  }

  private constructor(asked: Asked, { event, plan }: PlannedCases) {
    const { usual, defects, without } = asked
    const { resume, variant, strict = false } = asked.options
    this.#asked = asked
    this.#plan = { ...event, t: 0 }
    this.#file = plan
    this.cluster = clusterIdentity(usual, { variant, defects })
    this.targetDigests = targetDigestsOf(usual)
    const next = { title: event.title, cluster: this.cluster, without, strict }
    this.earlier = resume === undefined ? [] : resumedRuns(resume, next)
  }

  /** The scenarios to run, which may be none. Cases that `--case` names are run even if they have a result. */
  choose(): CatalogueEntry[] {
    const { all, options } = this.#asked
    const last = this.earlier.at(-1)
    if (!last) return all
    for (const { folder } of options.plan ? [] : this.earlier.filter(isKilled)) recordLastFailures(folder)
    const standing = this.#standing()
    this.tookMs = standing.tookMs
    // A case that is always inconclusive must not use up every budget.
    const open = options.budget && standing.unfinished.length > 0 ? standing.unfinished : standing.left
    const { seed } = last.run
    if ((options.seed ?? seed) === seed) this.#latest = { seed, cases: standing.ranWith(seed) }
    const wanted = options.case ? this.#chosen : this.#withMakers(open)
    const scenarios = all.filter(({ testPlan }) => testPlan?.cases.some(id => wanted.includes(id)) ?? wanted.length > 0)
    const cases = testPlanOf(scenarios)?.cases.join(', ')
    say(
      cases ? `resuming ${last.folder} with: ${oneLine(cases)}` : 'Every case has a result. Repeat one with --case ID.',
    )
    const hasResults = standing.cases.some(({ result }) => result === 'pass' || result === 'fail')
    const digests = hasResults ? this.earlier.map(({ run }) => run.targetDigests) : []
    for (const note of targetEdits([...digests, this.targetDigests]))
      say(`note: ${note}. Run without --resume to start anew.`)
    return scenarios
  }

  /** The plan keeps its seed as one run would, unless a case would create the same test data a second time. */
  seedFor(scenarios: CatalogueEntry[]): number {
    const cases = testPlanOf(scenarios)?.cases ?? []
    if (!this.#latest || this.#repeatsData(cases)) this.#latest = { seed: randomInt(2 ** 31), cases: [] }
    this.#latest.cases.push(...cases)
    return this.#latest.seed
  }

  /** Prints what the earlier runs add, and how to go on. Returns the exit code that they add to this run's own. */
  conclude(runDir?: string): ExitCode {
    const { left, summary, exitCode } = this.#standing(runDir)
    const isResumed = this.earlier.length > 0
    if (isResumed) say(`\n${summary}`)
    const open = left.filter(id => this.#chosen.includes(id))
    if (runDir !== undefined && open.length > 0 && this.#asked.defects.length === 0)
      say(`resume  ${this.#resumeCommand(runDir, this.#asked.options.case && open)}`)
    return isResumed ? exitCode : exitCodes.pass
  }

  /**
   * The command that repeats these scenarios' cases, so that the next report knows of this run. Undefined with a
   * planted defect, because such a run cannot be resumed.
   */
  repeatCommand(runDir: string, scenarios: CatalogueEntry[]): string | undefined {
    if (this.#asked.defects.length > 0) return undefined
    return this.#resumeCommand(runDir, testPlanOf(scenarios)?.cases ?? this.#chosen)
  }

  /** For `--json`: each case's result after this run and the earlier ones, and the cases that are left. */
  casesAfter(runDir: string): Pick<PlanStanding, 'cases' | 'left'> & { resume?: string } {
    const { cases, unfinished: left } = this.#standing(runDir)
    const canResume = left.length > 0 && this.#asked.defects.length === 0
    return { cases, left, ...(canResume && { resume: this.#resumeCommand(runDir, undefined) }) }
  }

  #withMakers(open: string[]): string[] {
    const cases = withMakers(this.#file, open, this.#latest?.cases)
    return this.#repeatsData(cases) ? withMakers(this.#file, open) : cases
  }

  #repeatsData(chosen: string[]): boolean {
    const cases = chainsOf(this.#file, chosen).flatMap(chain => chain.map(({ id }) => id))
    return makesData(
      this.#file,
      cases.filter(id => this.#latest?.cases.includes(id)),
    )
  }

  get #chosen(): string[] {
    return this.#plan.cases.flatMap(({ id, chosen }) => (chosen ? id : []))
  }

  #standing(runDir?: string): PlanStanding {
    return standingOf(
      this.earlier.map(({ folder }) => folder).concat(runDir ?? []),
      this.#plan,
      this.#asked.expectedFailures ?? [],
    )
  }

  /** Without `cases`, it runs all that have no result, even those that the user left out. */
  #resumeCommand(runDir: string, cases: string[] | undefined): string {
    const { names, options } = this.#asked
    const { pause, dashboard, dashboardAddress, language } = options
    const more = [
      ...(cases ? ['--case', ...cases] : []),
      ...(pause ? ['--pause'] : []),
      ...(dashboard ? ['--dashboard'] : []),
      ...(dashboardAddress === undefined ? [] : ['--dashboard-address', dashboardAddress]),
      ...(language === 'en' ? [] : ['--language', language]),
    ]
    return `${rerunCommand(names, options)} ${commandLine([...more, '--resume', runDir])}`
  }
}

function isKilled(run: PlanRun): boolean {
  return !hasResult(run.folder) && !isActive(run)
}
