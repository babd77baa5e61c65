// Does in one process what the `haywire` command, its runner, its probes and its guardian do in four.
import { mkdirSync } from 'node:fs'
import type { CatalogueEntry } from '../../../app/catalogue/catalogue.ts'
import { testPlanOf, withTestPlan } from '../../../app/catalogue/test-plan/in-run.ts'
import { Timing } from '../../../app/catalogue/timing.ts'
import { beginRun, type Lineage } from '../../../app/run/begin.ts'
import { endRun } from '../../../app/run/end.ts'
import { healingOf } from '../../../app/run/healing.ts'
import { stillOpen, withRunProblems } from '../../../app/run/run-problems.ts'
import { conduct } from '../../../app/scenario/conduct.ts'
import { headOf, unfinished, type ScenarioResult } from '../../../app/scenario/result.ts'
import type { Session } from '../../../app/scenario/session.ts'
import { KeptBrowser } from '../../../harness/access/browser/browser.ts'
import { healRun } from '../../../harness/leases/heal.ts'
import { Journal, leftOpen } from '../../../harness/leases/journal.ts'
import { watchFromHere } from '../../../harness/probes/from-here.ts'
import { SampleWriter } from '../../../harness/probes/samples.ts'
import { systemOf } from '../../../harness/systems/index.ts'
import type { Target } from '../../../harness/target/target.ts'
import { messageOf } from '../../../harness/text/error-text.ts'
import { startClock } from '../../../harness/time/clock.ts'
import type { RunVerdict } from '../../../reports/verdict/verdict.ts'
import type { Case } from '../case.ts'
import { accessToModel } from './access.ts'
import type { World } from './world.ts'
import type { ExpectedFailure } from '../../../harness/history/history.ts'
import { withinBudget } from '../../../app/scenario/within-budget.ts'

export interface Run {
  given: Case
  target: Target
  scenarios: CatalogueEntry[]
  runDir: string
  expectedFailures: ExpectedFailure[] | undefined
  /** set if it can be resumed */
  lineage?: Lineage | undefined
}

export interface Ended extends RunVerdict {
  /** what the journal and the nodes still had after the last scenario */
  leftByRunner: string[]
  /** what the journal still had after the guardian's cleanup */
  openJournal: string[]
}

export async function runOn(world: World, run: Run): Promise<Ended> {
  using session = begin(world, run)
  const { context, access, history, journal } = session
  const { budget } = run.given
  context.budget = budget && {
    stopAt: Date.now() + budget.stopAtMs,
    expectedMs: Object.fromEntries(run.scenarios.map(({ id }, index) => [id, budget.expectedMs[index] ?? 0])),
  }
  const stopProbes = startProbes(session)
  const results: ScenarioResult[] = []
  for (const scenario of run.scenarios) {
    world.cluster.beginScenario()
    const timing = await Timing.of(context.target, scenario)
    const conducted = withinBudget(scenario, session, () => conduct(scenario, session, timing))
    results.push(await conducted.catch(error => unfinished(scenario, messageOf(error))))
  }
  await stopProbes()
  const leftByRunner = [...leftOpen(journal.read()), ...world.changes()]
  await healRun(healingOf(context, access, 'guardian'))
  const verdict = endRun(context, history, withRunProblems(results, { blind: undefined, open: stillOpen(journal) }))
  return { ...verdict, leftByRunner, openJournal: leftOpen(journal.read()) }
}

function begin(
  world: World,
  { given: { seed, strict, interruptAtMs }, scenarios, runDir, ...run }: Run,
): Session & Disposable {
  const target = withTestPlan(run.target, scenarios)
  const begun = beginRun(
    { ...startClock(), startUtc: new Date(Date.now() + (run.lineage?.earlier.length ?? 0) * 86_400_000).toISOString() },
    { runDir, target, seed, scenarios: [], without: [], until: [], defects: [] },
    {
      scenarios: scenarios.map(headOf),
      askedByName: true,
      without: [],
      ...(strict && { strict }),
      expectedFailures: run.expectedFailures,
    },
    run.lineage,
  )
  const { context, history } = begun
  mkdirSync(context.evidenceDir)
  const planned = testPlanOf(scenarios)
  if (planned) history.append(planned.event)
  const interrupt = new AbortController()
  if (interruptAtMs !== undefined) setTimeout(() => interrupt.abort(new Error('interrupted')), interruptAtMs)
  return {
    context,
    history,
    system: systemOf(target),
    access: accessToModel(world, target),
    browser: new KeptBrowser(),
    journal: new Journal(context.journalPath),
    activeAtFirst: undefined,
    productVersions: new Set(),
    interrupted: interrupt.signal,
    close: async () => undefined,
    [Symbol.dispose]: begun[Symbol.dispose],
  }
}

function startProbes({ context, system, access, browser, history }: Session): () => Promise<void> {
  const stop = new AbortController()
  const samples = new SampleWriter(context.historyPath)
  const sampling = { clock: history.clock, emit: samples.emit, signal: stop.signal }
  const watching = watchFromHere({ ...sampling, doors: system.doors(context.target), crowd: { waitMs: () => 0 } })
  for (const probe of system.watch(context.target)) probe.start({ access, browser, looking: sampling, context })
  return async () => {
    stop.abort(new Error('the probes are being stopped'))
    await watching
    await samples.flush()
  }
}
