// Performs one run with its lock, guardian, probes, scenarios and reports, and cleans up however it ends.
import { messageOf } from '../../harness/text/error-text.ts'
import type { Dashboard } from '../../reports/dashboard/serve.ts'
import { writeReports } from '../../reports/index.ts'
import { followLive } from '../../reports/terminal/live.ts'
import type { Screen } from '../../reports/terminal/screen.ts'
import { exitCodeOf, gravestEnding } from '../../reports/verdict/overall.ts'
import { whileWaiting } from '../../reports/terminal/waiting.ts'
import { allSecretsOf } from '../../harness/access/secrets.ts'
import { now, startClock } from '../../harness/time/clock.ts'
import { accessTo, systemOf } from '../../harness/systems/index.ts'
import { startGuardian, type Guardian } from '../../harness/leases/guardian.ts'
import { Journal, noted } from '../../harness/leases/journal.ts'
import { startProbes, type ProbeProcess } from './probes.ts'
import type { RunContext } from '../../harness/run-context.ts'
import type { Target } from '../../harness/target/target.ts'
import { beginRun, type BegunRun, type Lineage } from './begin.ts'
import { loadableName, type CatalogueEntry } from '../catalogue/catalogue.ts'
import type { Defect } from '../catalogue/defect.ts'
import { needingPerson } from '../catalogue/needs-person.ts'
import type { FromPresenter } from '../scenario/pauses.ts'
import { estimatesOf } from './suite-progress.ts'
import { Progress } from '../../reports/terminal/progress.ts'
import { scheduleProbe } from '../../harness/history/activity.ts'
import { testPlanOf, withTestPlan } from '../catalogue/test-plan/in-run.ts'
import { ExitError, exitCodes, gravest } from '../exit.ts'
import { versions } from '../project.ts'
import { endRun } from './end.ts'
import { glossary } from './glossary.ts'
import { guardianProgram } from './healing.ts'
import { stopIfProbesCrash } from './lost-probes.ts'
import { nodeUsageOf } from './node-usage.ts'
import { holdCluster } from '../targets/lock.ts'
import type { Presenter } from './presenter.ts'
import { asInterrupted, resultsOf, stillOpen, withRunProblems } from './run-problems.ts'
import type { FromRunner } from './runner.ts'
import { startRunner, type Runner } from './start-runner.ts'
import { Webhook } from './webhook.ts'
import { headOf, stoppedByHaywire, type RunResult } from '../scenario/result.ts'
import { redactRun } from '../targets/redaction.ts'
import { displayId } from '../../harness/history/stored-ids.ts'
import { writeResult } from './folder.ts'
import type { NextCommands } from './next-commands.ts'
import { readHistory, type ExpectedFailure } from '../../harness/history/history.ts'
import { outlineOf } from '../../harness/history/outline.ts'
import { changeLines } from '../../reports/terminal/change-lines.ts'
import { remainingChangesIn } from '../../reports/verdict/remaining-changes.ts'

export interface RunOptions {
  target: Target
  scenarios: CatalogueEntry[]
  /** the system's scenarios that were not selected, for the report */
  leftOut?: { id: string; why: string }[]
  askedByName: boolean
  lineage?: Lineage | undefined
  /** anything that was not checked makes the run inconclusive */
  strict?: boolean
  /** the shard, such as 2/5, if several machines share the scenarios */
  shard?: string
  defects: Defect[]
  without: string[]
  expectedFailures?: ExpectedFailure[] | undefined
  /** checks whose first failure ends a scenario (default: none) */
  until?: string[]
  seed: number
  /** the user's label for the build under test */
  build?: string
  runDir: string
  /** the command that runs it again */
  again: string
  /** the commands that depend on how the scenarios ended, in place of `again` */
  commandsAfter?(scenarios: RunResult['scenarios']): NextCommands
  budget?: RunContext['budget']
  /** whether to generate the Allure HTML report; the Allure results are always written */
  allureReport?: boolean
  /** whether to measure what the nodes use at the end */
  measureNodes?: boolean
  /** shows the progress */
  screen: Screen
  /** of the suite, if this run is a part of one */
  progress?: Progress | undefined
  /** print only one line per scenario, even for a single scenario */
  brief?: boolean
  /** whether to pause for the presenter before each fault and after each result */
  paced?: boolean
  /** ends pauses and answers questions; without a presenter the run is unattended */
  presenter?: Presenter
  /** the live dashboard */
  dashboard?: Dashboard
  /** conducts the scenarios; the default is a child process that loads them from their files */
  runner?(context: RunContext): Runner
  /** aborted by the first Ctrl-C: heal and stop */
  interrupted: AbortSignal
  /** aborted by the second: stop healing */
  abandoned: AbortSignal
}

export async function runOnce(options: RunOptions): Promise<{
  result: RunResult
  messages: string[]
  /** resolves with the reason if there is no Allure report */
  allure: Promise<string[]>
}> {
  const {
    scenarios,
    leftOut = [],
    defects,
    without,
    until = [],
    seed,
    runDir,
    allureReport = true,
    screen,
    progress = new Progress(),
    presenter,
    dashboard,
    interrupted,
    abandoned,
  } = options
  const target = withTestPlan(options.target, scenarios)
  // The body of a scenario that another runner conducts may be a test, which has no dry run.
  if (!options.runner)
    progress.expect(await estimatesOf(target, scenarios, { ...options, attended: Boolean(presenter) }))
  const needPerson = options.runner ? [] : await needingPerson(target, scenarios)
  const clock = startClock()
  const plan = {
    scenarios: scenarios.map(headOf),
    askedByName: options.askedByName,
    without,
    ...(options.strict && { strict: true as const }),
    ...(options.expectedFailures && { expectedFailures: options.expectedFailures }),
  }
  using run = begun(() =>
    beginRun(
      clock,
      {
        runDir,
        target,
        seed,
        scenarios: scenarios.filter(({ testPlan }) => !testPlan).map(loadableName),
        without,
        until,
        ...(presenter && { attended: true, paced: options.paced }),
        needPerson,
        budget: options.budget,
        defects: defects.map(({ name }) => name),
        expectedFailures: defects.flatMap(({ breaks = [] }) => breaks),
      },
      plan,
      options.lineage,
    ),
  )
  const { identity, context, contextPath, history } = run
  const planned = testPlanOf(scenarios)
  if (planned) history.append(planned.event)
  history.append({ type: 'sample', probe: scheduleProbe, value: progress.scenarios })

  const access = accessTo(target)
  await using _access = { [Symbol.asyncDispose]: () => access.close() }
  const runner = options.runner?.(context) ?? startRunner(contextPath, runDir)
  const unused = (error: unknown): never => {
    runner.kill()
    // A signal to every process of a job also ends the helpers that are still loading.
    if (!interrupted.aborted) throw error
    throw new ExitError(exitCodes.interrupted, `${messageOf(interrupted.reason)} before the first fault`, {
      cause: error,
    })
  }
  await using _lock = await holdCluster(context, access).catch(unused)
  const journal = new Journal(context.journalPath)
  const { guardian, probes } = await startWatchers(contextPath, journal).catch(unused)
  const secrets = allSecretsOf(target)
  const live = followLive(context.historyPath, {
    secrets,
    screen,
    presentation: systemOf(target),
    progress,
    scenarios: scenarios.map(({ id }) => id),
    several: options.brief || scenarios.length > 1,
    now: () => now(clock),
  })
  const webhook = new Webhook(screen.say)
  const shown = dashboard?.show({ runDir, clock, secrets, lasts: true })
  // Nothing waits for this post until all healing is over.
  let alarm: Promise<void> | undefined
  const notHealed = (what: string): void => void (alarm ??= webhook.healFailed(context, what))
  await using _alarm = { [Symbol.asyncDispose]: async () => alarm }
  let left = scenarios.length
  runner.onEnded(result => {
    live.ended(result)
    if (result.verdict === 'unhealed') notHealed(result.why)
    left -= 1
    // Stop the probes while the runner shuts down.
    if (left === 0) void probes.stop()
  })
  stopIfProbesCrash(probes, { runner, target, scenarios })
  runner.onQuestion?.(question => presenter?.ask(question))
  let answer: FromRunner
  try {
    answer = await runScenarios(runner, { presenter, interrupted, abandoned })
  } finally {
    // Otherwise the guardian would heal the faults that the user just chose to leave.
    if (abandoned.aborted) process.kill(guardian.pid, 'SIGKILL')
    await probes.stop()
    await live.stop()
  }
  const { lost } = await whileWaiting(guardian.end(abandoned), 'the guardian to finish healing', screen.say)
  const unhealed = stillOpen(journal)
  if (unhealed.length > 0) notHealed(unhealed.join('\n'))
  if (abandoned.aborted && unhealed.length > 0) {
    noted(() => redactRun(identity))
    const changes = remainingChangesIn(outlineOf(readHistory(context.historyPath))).filter(
      ({ why }) => why !== 'not-undone',
    )
    for (const line of changeLines(changes)) screen.say(line)
    throw new ExitError(
      exitCodes.unhealed,
      `interrupted twice, so healing was stopped.\n${unhealed.join('\n')}\nRun \`haywire heal\` to undo all of it.`,
    )
  }

  const { crash } = await probes.ended
  const { results: found, blind } = resultsOf(scenarios, answer, { path: context.historyPath, writer: history })
  const own = abandoned.aborted ? found.map(asInterrupted) : found
  const stopped = crash === undefined || interrupted.aborted ? own : own.map(one => stoppedByHaywire(one, crash))
  const results = withRunProblems(stopped, { blind: crash ?? blind, open: stillOpen(journal) })
  const about = {
    run: context.run,
    target: target.name,
    seed,
    startedAt: clock.startUtc,
    endedAt: new Date().toISOString(),
    versions: versions(options.build),
    planted: defects.map(({ name, what }) => ({ name, what })),
    without,
    leftOut,
    ...(options.shard === undefined ? {} : { shard: options.shard }),
    again: options.again,
    ...(options.measureNodes && { nodeUsage: await nodeUsageOf(target, access, interrupted) }),
  }
  try {
    const ended = endRun(context, history, results)
    const result: RunResult = { ...ended, ...about, ...options.commandsAfter?.(ended.scenarios) }
    writeResult(runDir, 'run.json', result)
    await shown?.end()
    // After a long suite this takes minutes, and it blocks the timers that would print a reminder.
    if (results.length > 1) screen.say(`writing the reports of ${results.length} scenarios`)
    redactRun(identity)
    const { allure } = await writeReports(runDir, { glossary: glossary(), allureReport, alone: true })
    return {
      result,
      messages: lost ? [lost] : [],
      allure: allure.then(({ generated, message }) => (generated ? [] : [message])),
    }
  } catch (cause) {
    const lines = results.map(
      ({ id, verdict, why }) =>
        `  ${displayId('scenario', id)}: ${verdict}${why === '' ? '' : `: ${why.split('\n')[0]}`}`,
    )
    const ending = gravestEnding(results.map(({ verdict }) => verdict))
    throw new ExitError(
      gravest([exitCodeOf[ending], exitCodes.inconclusive]),
      `the run ended (${ending}), but its results cannot be saved: ${messageOf(cause)}\n` +
        `${lines.join('\n')}\n` +
        'Free some disk space, or choose another folder with --out, and run it again.',
      { cause },
    )
  }
}

function begun(begin: () => BegunRun): BegunRun {
  try {
    return begin()
  } catch (cause) {
    throw new ExitError(
      exitCodes.unfit,
      `the run did not start because its folder cannot be written: ${messageOf(cause)}. ` +
        'Free some disk space, or choose another folder with --out.',
      { cause },
    )
  }
}

/** Starts the guardian and the probes. If one fails to start, the other is stopped. */
async function startWatchers(
  contextPath: string,
  journal: Journal,
): Promise<{ guardian: Guardian; probes: ProbeProcess }> {
  const starting = [startGuardian(contextPath, guardianProgram), startProbes({ contextPath, journal })] as const
  try {
    const [guardian, probes] = await Promise.all(starting)
    return { guardian, probes }
  } catch (error) {
    const [guardian, probes] = await Promise.allSettled(starting)
    if (guardian.status === 'fulfilled') await guardian.value.end()
    if (probes.status === 'fulfilled') await probes.value.stop()
    throw error
  }
}

async function runScenarios(
  { tell, kill: abandon, ended }: Runner,
  { presenter, interrupted, abandoned }: Pick<RunOptions, 'presenter' | 'interrupted' | 'abandoned'>,
): Promise<FromRunner> {
  const interrupt = (): void => tell('interrupt')
  const goOn = (by: FromPresenter): void => tell({ goOn: by })
  presenter?.on('go on', goOn)
  interrupted.addEventListener('abort', interrupt, { once: true })
  abandoned.addEventListener('abort', abandon, { once: true })
  tell('begin')
  if (interrupted.aborted) interrupt()
  const answer = await ended
  presenter?.off('go on', goOn)
  interrupted.removeEventListener('abort', interrupt)
  abandoned.removeEventListener('abort', abandon)
  return answer
}
