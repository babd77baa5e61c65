// Performs the runs of one `haywire run` command in order, and reuses each cluster while it stays healthy.
import { randomInt } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { endText } from '../../../reports/end-text.ts'
import { tellConclusion } from '../../../reports/index.ts'
import { labelled, openScreen, type Screen } from '../../../reports/screen.ts'
import { repeatSummary } from '../../../reports/summary.ts'
import { whileWaiting } from '../../../reports/waiting.ts'
import { upgradesForGood } from '../../catalogue/capabilities.ts'
import { nameOf, type CatalogueEntry } from '../../catalogue/catalogue.ts'
import type { Defect } from '../../catalogue/defect.ts'
import { exitCodes, gravest, type ExitCode } from '../../exit.ts'
import { againCommand } from '../../run/again.ts'
import { requireEmpty } from '../../run/folder.ts'
import { glossary } from '../../run/glossary.ts'
import type { Interrupts } from '../../run/interrupts.ts'
import { LaneCluster } from '../../run/lane-cluster.ts'
import { Presenter } from '../../run/presenter.ts'
import { conclude, writeConclusion, type ConcludedRun, type Take } from '../../run/retakes.ts'
import { runOnce } from '../../run/run-once.ts'
import { takeAll, type Part, type WholeRun } from '../../run/whole-run.ts'
import type { RunResult } from '../../scenario/result.ts'
import { openBoard } from '../board.ts'
import { asksForBoard, type Options } from './options.ts'

interface Asked {
  parts: [Part, ...Part[]]
  /** the system's scenarios that were not selected */
  leftOut: RunResult['leftOut']
  askedByName: boolean
  defects: Defect[]
  /** number of clusters that run in parallel */
  lanes: number
  options: Options
  screen: Screen
  interrupts: Interrupts
}

/** One of the parallel clusters, with the screen that shows its progress. */
interface Lane {
  cluster: LaneCluster
  screen: Screen
}

/**
 * Returns the runs, each with its reruns. `cutShort` is true if an interrupt prevented some of them. `trouble` is the
 * exit code for a twin that could not be removed.
 */
export async function runRepeatedly(
  asked: Asked,
): Promise<{ runs: ConcludedRun[]; cutShort: boolean; trouble: ExitCode }> {
  const { parts, leftOut, defects, options, screen, interrupts } = asked
  const { say } = screen
  const signal = interrupts.interrupted
  const presenter = options.pause ? new Presenter() : undefined
  using _keys = process.stdin.isTTY ? presenter?.listenAt(process.stdin) : undefined
  const board = asksForBoard(options)
    ? await openBoard(options, {
        // Acts like the first Ctrl-C. A second one would stop the healing.
        stop: () => void (signal.aborted || process.emit('SIGINT', 'SIGINT')),
        ...(presenter && { goOn: () => void presenter.emit('go on', 'board') }),
      })
    : undefined
  if (board) say(`dashboard for the presenter:  ${board.presenter}\ndashboard for viewers:        ${board.viewers}`)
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
  const byName = asked.askedByName || options.shard !== undefined
  const againOf = (those: CatalogueEntry[], named: boolean): string =>
    againCommand(named ? those.filter(({ onlyWith }) => !onlyWith).map(nameOf) : [], options)
  const several = asked.lanes > 1
  const laneOn = (screen: Screen): Lane => ({
    cluster: new LaneCluster({ defects, say: screen.say, signal, keep: options.keep ?? false }),
    screen,
  })
  const numbered = (number: number): Lane => laneOn(openScreen(labelled(process.stderr, `worker ${number}`)))
  const lanes: [Lane, ...Lane[]] = [
    several ? numbered(1) : laneOn(screen),
    ...Array.from({ length: asked.lanes - 1 }, (_, index) => numbered(index + 2)),
  ]
  let last: Take | undefined

  const take: WholeRun['take'] = async (part, number, begin) => {
    const { cluster, screen } = lanes[number] ?? lanes[0]
    const { target } = await cluster.for(part)
    const runDir = begin()
    if (options.repeat > 1) screen.say(`run ${runs.length + 1} of ${options.repeat}: ${runDir}`)
    // Assume the worst until the result is known.
    cluster.inDoubt = true
    const { result, messages, allure } = await runOnce({
      target,
      scenarios: part.scenarios,
      leftOut,
      askedByName: asked.askedByName,
      strict: options.strict,
      ...(options.shard ? { shard: `${options.shard.number}/${options.shard.of}` } : {}),
      defects,
      without: options.without,
      seed: options.seed ?? randomInt(2 ** 31),
      ...(options.build === undefined ? {} : { build: options.build }),
      runDir,
      again: againOf(part.scenarios, byName || part.scenarios.length < scenarios.length),
      screen,
      // Generating the Allure report would take CPU time from the other workers.
      ...(several ? { brief: true, allureReport: false } : {}),
      ...(presenter ? { presenter } : {}),
      ...(board && { board }),
      ...interrupts,
    })
    tell(messages)
    allureReports.push(allure)
    cluster.inDoubt = result.scenarios.some(({ clusterInDoubt }) => clusterInDoubt)
    last = { result, runDir }
    return last
  }
  const whole: Omit<WholeRun, 'out'> = {
    name: only && more.length === 0 ? only.id.replace('/', '-') : parts[0].target.system,
    lanes: asked.lanes,
    retakes: options.retake,
    mayGoOn: ({ target, scenarios }, done) =>
      handedBack(done, options) &&
      !scenarios.some(
        scenario => target.real && (scenario.destroys === 'for good' || upgradesForGood(target.real, scenario)),
      ),
    take,
    clear: async () => void (await Promise.all(lanes.slice(1).map(({ cluster }) => cluster.remove()))),
    signal,
    say,
  }

  try {
    // Stop if --hand-back failed: the next run would mistake the current primary for the original one.
    while (runs.length < options.repeat && !signal.aborted && (!last || handedBack(last, options))) {
      const out = folderOf(runs.length + 1, options)
      if (out !== undefined) requireEmpty(out)
      const takes = await takeAll(parts, { ...whole, out })
      const concluded = { ...conclude(takes, asked.askedByName), again: againOf(scenarios, byName) }
      runs.push(concluded)
      if (takes.length > 1) {
        writeConclusion(takes[0].runDir, concluded)
        // Allure may still be reading the results that are about to be rewritten.
        await allureDone()
        await tellConclusion(takes[0].runDir, glossary())
      }
      say(endText(takes[0].runDir, concluded))
    }
  } finally {
    interrupts.stop()
    await board?.close()
    const { up } = lanes[0].cluster
    if (!options.keep) await Promise.all(lanes.map(({ cluster }) => cluster.remove()))
    else if (up && !parts[0].target.real)
      say(`The twin is still running. See \`haywire lab status ${up.target.name}\`; remove it with \`haywire lab down ${up.target.name}\`.`)
    for (const messages of await allureDone()) tell(messages)
  }
  if (options.repeat > 1) {
    const summary = repeatSummary(runs)
    say(summary)
    if (options.out) writeFileSync(join(options.out, 'summary.txt'), `${summary}\n`)
  }
  const waiting = runs.at(-1)?.scenarios.some(({ spoiled }) => spoiled !== undefined) && (options.retake > 0 || several)
  return {
    runs,
    cutShort: signal.aborted && (runs.length < options.repeat || waiting === true),
    trouble: gravest([exitCodes.pass, ...lanes.map(({ cluster }) => cluster.trouble)]),
  }
}

/** False if --hand-back was given and did not succeed. */
function handedBack({ result }: Take, { handBack }: Options): boolean {
  return !handBack || result.scenarios.some(({ onlyWith, verdict }) => onlyWith !== undefined && verdict === 'pass')
}

/** The --out folder, with a subfolder for each run if there are several. */
function folderOf(n: number, { out, repeat }: Options): string | undefined {
  return out === undefined || repeat === 1 ? out : join(out, `run-${String(n).padStart(String(repeat).length, '0')}`)
}
