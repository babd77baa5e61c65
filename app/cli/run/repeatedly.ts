// Performs the runs of one `haywire run` command in order, and reuses each cluster while it stays healthy.
import { randomInt } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { readPostedAnswer } from '../../../reports/answer.ts'
import { endText } from '../../../reports/terminal/end-text.ts'
import { writeConcludedReports } from '../../../reports/index.ts'
import { labelled, openScreen, type Screen } from '../../../reports/terminal/screen.ts'
import { repeatSummary } from '../../../reports/trends/summary.ts'
import { whileWaiting } from '../../../reports/terminal/waiting.ts'
import { upgradesForGood } from '../../catalogue/capabilities.ts'
import { argumentsOf, namedSingly, type CatalogueEntry } from '../../catalogue/catalogue.ts'
import type { Defect } from '../../catalogue/defect.ts'
import { exitCodes, gravest, type ExitCode } from '../../exit.ts'
import { announced } from '../../run/announcement.ts'
import { rerunCommand } from '../../run/rerun-command.ts'
import { requireEmpty } from '../../run/folder.ts'
import { glossary } from '../../run/glossary.ts'
import type { Interrupts } from '../../run/interrupts.ts'
import { listenToKeyboard } from '../../run/keyboard.ts'
import { WorkerCluster } from '../../run/worker-cluster.ts'
import { Presenter } from '../../run/presenter.ts'
import { conclude, writeConclusion, type ConcludedRun, type RunAttempt } from '../../run/reruns.ts'
import { runOnce } from '../../run/run-once.ts'
import { runParts, type Part, type PartsRun } from '../../run/run-parts.ts'
import { Webhook, type AnnouncedRun } from '../../run/webhook.ts'
import type { RunResult } from '../../scenario/result.ts'
import { withoutHiddenIn } from '../../targets/console-secrets.ts'
import { openDashboard } from '../dashboard-server.ts'
import { wantsDashboard, type Options } from './options.ts'
import type { ResumablePlan } from './resume.ts'
import { seriesOf } from './series.ts'
import type { ExpectedFailure } from '../../../harness/history/history.ts'
import { countedEnding } from '../../../reports/run-file.ts'
import type { Progress } from '../../../reports/terminal/progress.ts'
import { progressOf } from '../../run/suite-progress.ts'
import type { ResumableSuite } from './suite.ts'
import type { Budget } from '../../run/budget.ts'
import { waitForIdleHost } from '../../../harness/host/host-pace.ts'
import { milliseconds } from '../../../harness/time/duration.ts'

interface Asked {
  parts: [Part, ...Part[]]
  /** the system's scenarios that were not selected */
  leftOut: RunResult['leftOut']
  /** the scenarios as the command line names them */
  names: string[]
  plan: ResumablePlan | undefined
  /** set unless there is a plan */
  suite: ResumableSuite | undefined
  budget: Budget | undefined
  defects: Defect[]
  /** stored ids, while `options.without` is as it was typed */
  without: string[]
  expectedFailures: ExpectedFailure[] | undefined
  /** number of clusters that run in parallel */
  workers: number
  /** the run has pauses or questions, and a person to end them */
  attended: boolean
  options: Options
  screen: Screen
  interrupts: Interrupts
}

/** One of the parallel clusters, with the screen that shows its progress. */
interface Worker {
  cluster: WorkerCluster
  screen: Screen
}

/**
 * Returns the runs, each with its reruns. `cutShort` is true if an interrupt prevented some of them. `trouble` is the
 * exit code for a twin that could not be removed, or for the earlier runs of a resumed plan.
 */
export async function runRepeatedly(
  asked: Asked,
): Promise<{ runs: ConcludedRun[]; cutShort: boolean; trouble: ExitCode }> {
  const { parts, suite, budget, leftOut, defects, options, screen, interrupts } = asked
  const { say } = screen
  const signal = interrupts.interrupted
  const series = seriesOf(options)
  const resumed = suite?.folder === undefined ? undefined : suite
  // A soak never replaces its twin. Each scenario checks that the cluster is healthy before its first fault.
  const soaking = options.soak !== undefined
  const presenter = asked.attended ? new Presenter() : undefined
  using _keys = presenter && process.stdin.isTTY ? listenToKeyboard(process.stdin, presenter, screen) : undefined
  const dashboard = wantsDashboard(options)
    ? await openDashboard(options, {
        // Acts like the first Ctrl-C. A second one would stop the healing.
        stop: () => void (signal.aborted || process.emit('SIGINT', 'SIGINT')),
        ...(presenter && {
          goOn: () => void presenter.emit('go on', 'board'),
          answer: posted => presenter.answer(readPostedAnswer(posted, presenter.question)),
        }),
      })
    : undefined
  if (dashboard)
    say(`dashboard for the presenter:  ${dashboard.presenter}\ndashboard for viewers:        ${dashboard.viewers}`)
  const runs: ConcludedRun[] = []
  const told = new Set<string>()
  // Print each message once, or every attempt would repeat what this machine lacks.
  const tell = (messages: string[]): void => {
    messages.filter(message => !told.has(message)).forEach(say)
    messages.forEach(message => told.add(message))
  }
  const allureReports: Promise<string[]>[] = []
  const allureDone = (): Promise<string[][]> => whileWaiting(Promise.all(allureReports), 'the Allure report', say)
  const scenarios = parts.flatMap(part => part.scenarios)
  const [only, ...more] = scenarios
  const askedByName = namedSingly(asked.names).length > 0
  const byName = askedByName || options.shard !== undefined
  const rerunCommandOf = (those: CatalogueEntry[], named: boolean): string =>
    rerunCommand(named ? argumentsOf(those.filter(({ onlyWith }) => !onlyWith)) : asked.names, options)
  const several = asked.workers > 1
  const workerOn = (screen: Screen): Worker => ({
    cluster: new WorkerCluster({
      defects,
      say: screen.say,
      signal,
      keep: options.keep ?? false,
      destroy: options.destroy,
    }),
    screen,
  })
  const numbered = (number: number): Worker => workerOn(openScreen(labelled(process.stderr, `worker ${number}`)))
  const workers: [Worker, ...Worker[]] = [
    several ? numbered(1) : workerOn(screen),
    ...Array.from({ length: asked.workers - 1 }, (_, index) => numbered(index + 2)),
  ]
  let ofPlan: ExitCode = exitCodes.pass
  let last: RunAttempt | undefined
  // The folder of the current run, which also holds its further parts.
  let firstDir: string | undefined
  let progress: Progress | undefined

  const runPart = async (
    starting: (part: AnnouncedRun) => Promise<void>,
    ...[part, number, begin]: Parameters<PartsRun['runPart']>
  ): Promise<RunAttempt> => {
    const { cluster, screen } = workers[number] ?? workers[0]
    const { target } = await (budget?.starting(firstDir ? [part] : parts, limit => cluster.for(part, limit), signal) ??
      cluster.for(part))
    if (!firstDir) budget?.requireProgress(parts)
    const runDir = begin()
    const wholeDir = (firstDir ??= resumed?.folder ?? runDir)
    if (series.several) screen.say(`${series.titleOf(runs.length + 1)}: ${runDir}`)
    await starting({ target, runDir })
    // Assume the worst until the result is known.
    cluster.inDoubt = !soaking
    const { result, messages, allure } = await runOnce({
      target,
      scenarios: part.scenarios,
      leftOut,
      askedByName,
      lineage: asked.plan ?? suite,
      commandsAfter: ended => suite?.commandsAfter(ended, wholeDir) ?? {},
      budget: budget?.times,
      strict: options.strict,
      ...(options.shard ? { shard: `${options.shard.number}/${options.shard.of}` } : {}),
      defects,
      without: asked.without,
      expectedFailures: asked.expectedFailures,
      seed: options.seed ?? asked.plan?.seedFor(part.scenarios) ?? randomInt(2 ** 31),
      ...(options.build === undefined ? {} : { build: options.build }),
      runDir,
      again:
        asked.plan?.repeatCommand(wholeDir, part.scenarios) ??
        rerunCommandOf(part.scenarios, byName || part.scenarios.length < scenarios.length),
      screen,
      progress,
      // Generating the Allure report would take CPU time from the other workers.
      ...(several ? { brief: true, allureReport: false } : {}),
      ...(budget || resumed ? { allureReport: false } : {}),
      ...(soaking ? { measureNodes: true, allureReport: false } : {}),
      ...(presenter ? { presenter, paced: options.pause } : {}),
      ...(dashboard && { dashboard }),
      ...interrupts,
    })
    tell(messages)
    // A resumed suite gets one Allure report for all its parts.
    if (!resumed || budget) allureReports.push(allure)
    cluster.inDoubt &&= result.scenarios.some(({ clusterInDoubt }) => clusterInDoubt)
    last = { result, runDir }
    return last
  }
  const shared: Omit<PartsRun, 'out' | 'runPart'> = {
    name: asked.plan ? 'plan' : only && more.length === 0 ? only.id.replace('/', '-') : parts[0].target.system,
    workers: asked.workers,
    reruns: options.rerun,
    addPart: resumed && (() => resumed.addPart()),
    ...(budget && {
      calm: async ({ within, signal }) =>
        budget.leftMs > 0 && waitForIdleHost({ within: `${Math.min(milliseconds(within), budget.leftMs)}ms`, signal }),
    }),
    mayGoOn: ({ target, scenarios }, done) =>
      handedBack(done, options) &&
      !scenarios.some(
        scenario => target.real && (scenario.destroys === 'for good' || upgradesForGood(target.real, scenario)),
      ),
    clear: async () => void (await Promise.all(workers.slice(1).map(({ cluster }) => cluster.remove()))),
    signal,
    say,
  }
  const runWhole = async (
    out: string | undefined,
    starting: (part: AnnouncedRun) => Promise<void>,
  ): Promise<ConcludedRun> => {
    firstDir = undefined
    progress = await progressOf(parts, asked)
    const attempts = await runParts(parts, { ...shared, out, runPart: (...given) => runPart(starting, ...given) })
    const runDir = resumed?.folder ?? attempts[0].runDir
    const own = conclude(attempts, askedByName)
    const result = resumed?.conclude(own) ?? own
    const open = scenarios.filter(({ id }) =>
      result.scenarios.some(one => one.id === id && countedEnding(one) !== 'pass'),
    )
    const again = asked.plan?.repeatCommand(runDir, open) ?? rerunCommandOf(scenarios, byName)
    const concluded = { ...result, again, ...suite?.commandsAfter(result.scenarios, runDir) }
    if (attempts.length > 1 || resumed) {
      writeConclusion(runDir, concluded)
      // Allure may still be reading the results that are about to be rewritten.
      await allureDone()
      await writeConcludedReports(runDir, glossary(), resumed && !budget)
    }
    say(endText(runDir, withoutHiddenIn(concluded), glossary()))
    ofPlan = asked.plan?.conclude(runDir) ?? ofPlan
    return { ...concluded, ...(options.json && asked.plan?.casesAfter(runDir)) }
  }

  try {
    // Stop if --hand-back failed: the next run would mistake the current primary for the original one.
    while (series.wantsMore(runs.length) && !signal.aborted && (!last || handedBack(last, options))) {
      const out = series.folderOf(runs.length + 1)
      if (out !== undefined && !resumed) requireEmpty(out)
      const planned = { target: parts[0].target.described, scenarios: scenarios.map(({ id }) => id) }
      runs.push(await announced(new Webhook(say), planned, starting => runWhole(out, starting)))
      // Written after each run, so that it can be read meanwhile and survives a crash.
      if (series.several && series.folder) writeFileSync(join(series.folder, 'summary.txt'), `${repeatSummary(runs)}\n`)
      const why = series.wantsMore(runs.length) && !signal.aborted ? series.whyStop(runs) : undefined
      if (why === undefined) continue
      say(why)
      break
    }
  } finally {
    interrupts.stop()
    await dashboard?.close()
    const { up } = workers[0].cluster
    if (!options.keep) await Promise.all(workers.map(({ cluster }) => cluster.remove()))
    else if (up && !parts[0].target.real)
      say(
        `The twin is still running. See \`haywire lab status ${up.target.name}\`; ` +
          `remove it with \`haywire lab down ${up.target.name}\`.`,
      )
    for (const messages of await allureDone()) tell(messages)
  }
  if (series.several) say(repeatSummary(runs))
  const waiting = runs.at(-1)?.scenarios.some(({ spoiled }) => spoiled !== undefined) && (options.rerun > 0 || several)
  return {
    runs,
    cutShort: signal.aborted && (series.wantsMore(runs.length) || waiting === true),
    trouble: gravest([ofPlan, ...workers.map(({ cluster }) => cluster.trouble)]),
  }
}

/** False if --hand-back was given and did not succeed. */
function handedBack({ result }: RunAttempt, { handBack }: Options): boolean {
  return !handBack || result.scenarios.some(({ onlyWith, verdict }) => onlyWith !== undefined && verdict === 'pass')
}
