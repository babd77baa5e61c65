// `haywire test-checks`: shows that the right check catches each planted defect, and that a twin without defects passes
// the same scenarios.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { Command, Option } from 'commander'
import { labelled, openScreen } from '../../reports/terminal/screen.ts'
import { milliseconds } from '../../harness/time/duration.ts'
import { inParallel, type ParallelJob } from '../run/in-parallel.ts'
import { chooseScenarios, type CatalogueEntry } from '../catalogue/catalogue.ts'
import { checkDefects, checkNames, plantedDefects, readDefect, type Defect } from '../catalogue/defect.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { collect, resolveChecks, positiveInteger, nonNegativeInteger } from './options.ts'
import { runsDir } from '../project.ts'
import { listenForInterrupts } from '../run/interrupts.ts'
import { stamp } from '../run/folder.ts'
import { runOn } from '../run/run-on.ts'
import type { RunResult, ScenarioResult, ScenarioVerdict } from '../scenario/result.ts'
import { conclude, rerunFolder, withReruns, type Attempts } from '../run/reruns.ts'
import { openTwin } from '../targets/open-target.ts'
import { systemMeant, twinOf, twins } from '../targets/twins.ts'
import { knownChecks } from '../../harness/systems/checks.ts'
import { examples, rerunHelp } from './help.ts'
import { jsonText, plainRunName, withPlainIds } from '../../reports/plain-ids.ts'

interface Catch {
  scenario: string
  check: string
  message: string
  /** the run's folder */
  run: string
}

interface DefectResult {
  defect: string
  what: string
  /** `caught otherwise`: the run failed, but not by a check that the defect should break */
  verdict: 'caught' | 'caught otherwise' | 'missed' | 'inconclusive'
  why: string
  caughtBy: Catch[]
  /** every scenario that ran with the defect, and its verdict */
  scenarios: { id: string; verdict: ScenarioVerdict; run: string }[]
}

interface Detection {
  system: string
  without: string[]
  /** the twin's defects that were not selected, and so not tested */
  leftOut: string[]
  clean: { verdict: RunResult['verdict']; run: string; scenarios: { id: string; verdict: ScenarioVerdict }[] } | null
  defects: DefectResult[]
}

interface Asked {
  system?: string
  defect: string[]
  all?: boolean
  full?: boolean
  without: string[]
  rerun: number
  workers: number
  skipClean?: boolean
  out?: string
  json?: boolean
}

interface Options extends Asked {
  system: string
}

export function testChecksCommand(): Command {
  return new Command('test-checks')
    .description(
      'Plant known defects in a twin (a test cluster in containers). ' +
        'The right check must catch each defect, and a twin without defects must pass.',
    )
    .addHelpText('after', examples('test-checks --rerun 3', 'test-checks --defect ./my-defect'))
    .option(
      '--system <name>',
      `${Object.values(twins)
        .map(({ system }) => system)
        .join(', ')} (default: the system of the given defects, otherwise the first)`,
    )
    .option(
      '--defect <dir>',
      "folder of a defect to plant (repeatable; default: a selection of the twin's own defects)",
      collect,
      [],
    )
    .option('--all', "test all of the twin's defects, including the slow ones")
    .option('--full', 'run every scenario with every defect; repeat the command with the same --out to resume')
    .option('--without <check>', 'disable this check, to see which defects only it catches (repeatable)', collect, [])
    .option('--rerun <n>', rerunHelp, nonNegativeInteger, 0)
    .addOption(
      new Option('--workers <n>', 'number of twins to run in parallel; each needs two CPUs')
        .argParser(positiveInteger)
        .default(availableParallelism() < 4 ? 1 : 2, '1, or 2 with four CPUs or more'),
    )
    .option('--skip-clean', 'skip the control run on a twin without defects')
    .option('--out <dir>', 'output folder for the runs and detect.json')
    .option('--json', 'print the result as JSON')
    .action(async (options: Asked) => {
      const detection = await testChecks(options)
      if (options.json) process.stdout.write(`${jsonText(detection)}\n`)
      else process.stdout.write(describe(detection))
      process.exitCode = exitCodeOf(detection)
    })
}

async function testChecks(asked: Asked): Promise<Detection> {
  const named = asked.defect.map(readDefect)
  const system =
    asked.system ??
    systemMeant(
      named.map(defect => defect.system),
      '--system',
    )
  const twin = twinOf(system)
  const options: Options = { ...asked, system, without: resolveChecks(asked.without, system) }
  const short = !options.all && !options.full && options.defect.length === 0
  const defects = named.length > 0 ? named : plantedDefects(options.system).filter(({ long }) => !short || !long)
  checkDefects(defects, twin.described())
  await checkNames(defects)
  const own = (await chooseScenarios([], options.system)).filter(({ long }) => !short || !long)
  // A defect may need a generic scenario, which is not among the system's own.
  const further = defects.flatMap(({ scenarios = [] }) => scenarios).filter(id => id.startsWith('any/'))
  const scenarios = [...own, ...(further.length > 0 ? await chooseScenarios(further, options.system) : [])]
  const out =
    options.out ??
    join(runsDir(), `detect-${options.system}${options.without.map(name => `-without-${name}`).join('')}`)
  mkdirSync(out, { recursive: true })
  const leftOut = plantedDefects(options.system)
    .map(({ name }) => name)
    .filter(name => !defects.some(defect => defect.name === name))
  const progress = new Progress(join(out, 'detect.json'), options, leftOut)
  const interrupts = listenForInterrupts()
  const workers = Math.min(
    options.workers,
    defects.filter(defect => !progress.has(defect)).length + (options.skipClean || progress.detection.clean ? 0 : 1),
  )
  const removing: Promise<void>[] = []
  // If no images are cached yet, the first twin creates them, and the others start from them.
  const stands = Promise.withResolvers<void>()
  const runsIn =
    (worker: number): RunOn =>
    (defects, scenarios, name) => {
      const screen = openScreen(workers > 1 ? labelled(process.stderr, plainRunName(name)) : process.stderr)
      return withReruns(
        scenarios,
        async (chosen, earlier) => {
          const until = options.full
            ? []
            : defects.flatMap(({ breaks }) => breaks ?? knownChecks.map(({ name }) => name))
          const { result, runDir, removed } = await runOn({
            target: openTwin(options.system, chosen),
            scenarios: chosen,
            defects,
            without: options.without,
            until,
            out: earlier ? rerunFolder(earlier) : join(out, `${name}-${stamp()}`),
            interrupts,
            screen,
            stands: stands.resolve,
          })
          // Each worker may have at most one old twin still being removed.
          await removing[worker]
          removing[worker] = removed
          return { result, runDir }
        },
        { reruns: options.rerun, signal: interrupts.interrupted, say: screen.say },
      )
    }

  // Start the longest jobs first, so that the workers finish at about the same time.
  const longestMs = (defect: Defect): number =>
    Math.max(...likely(defect, scenarios).map(({ limit }) => milliseconds(limit)))
  const jobs: ParallelJob[] = defects
    .filter(defect => !progress.has(defect))
    .toSorted((a, b) => longestMs(b) - longestMs(a))
    .map(
      defect => async worker =>
        progress.add(
          await tryDefect(
            defect,
            options.full ? scenarios : likely(defect, scenarios),
            options,
            runsIn(worker),
            interrupts.interrupted,
          ),
        ),
    )
  if (!options.skipClean && !progress.detection.clean) {
    const chosen = scenarios.filter(
      scenario => options.full || defects.some(defect => likely(defect, scenarios).includes(scenario)),
    )
    // The control run is the longest job. It does not go first, so that a twin that cannot start is reported for a
    // defect.
    jobs.splice(workers, 0, async worker => {
      const attempts = await runsIn(worker)([], chosen, 'clean')
      const { verdict, scenarios: ended } = conclude(attempts, true)
      if (verdict === 'interrupted') return
      progress.write({
        clean: { verdict, run: attempts[0].runDir, scenarios: ended.map(({ id, verdict }) => ({ id, verdict })) },
      })
    })
  }
  let removals: PromiseSettledResult<void>[] = []
  try {
    await inParallel(jobs, { workers, others: stands.promise, signal: interrupts.interrupted })
  } catch (error) {
    // Errors caused by the interrupt are not failures.
    if (!interrupts.interrupted.aborted) throw error
  } finally {
    removals = await Promise.allSettled(removing)
    interrupts.stop()
  }
  const failed = removals.find(({ status }) => status === 'rejected')
  if (failed?.status === 'rejected') throw failed.reason
  if (interrupts.interrupted.aborted)
    throw new ExitError(exitCodes.interrupted, `interrupted; the results so far are in ${join(out, 'detect.json')}`)
  return progress.detection
}

/**
 * Returns the scenarios that the defect names, otherwise those with a check that it breaks, otherwise all. The shortest
 * come first.
 */
function likely({ scenarios: named, breaks }: Defect, scenarios: CatalogueEntry[]): CatalogueEntry[] {
  const provoking = scenarios.filter(scenario => named?.includes(scenario.id))
  const broken = scenarios.filter(scenario => breaks?.some(check => scenario.promises.includes(check)))
  const chosen = provoking.length > 0 ? provoking : broken.length > 0 ? broken : scenarios
  return chosen.toSorted((a, b) => milliseconds(a.limit) - milliseconds(b.limit))
}

type RunOn = (defects: Defect[], scenarios: CatalogueEntry[], name: string) => Promise<Attempts>

async function tryDefect(
  defect: Defect,
  scenarios: CatalogueEntry[],
  { full }: Options,
  runOn: RunOn,
  signal: AbortSignal,
): Promise<DefectResult> {
  const tried: DefectResult = {
    defect: defect.name,
    what: defect.what,
    verdict: 'missed',
    why: '',
    caughtBy: [],
    scenarios: [],
  }
  const doubts: string[] = []
  const rightly = (catches: Catch[]): boolean => catches.some(({ check }) => defect.breaks?.includes(check) ?? true)
  for (const scenario of scenarios) {
    if (signal.aborted) {
      doubts.push(`interrupted before ${scenario.id}`)
      break
    }
    const { ended, runDir } = await endedOn(
      () => runOn([defect], [scenario], `${defect.name}-${scenario.id.replace('/', '-')}`),
      scenario,
    )
    tried.scenarios.push({ id: scenario.id, verdict: ended.verdict, run: runDir })
    // An unhealed run also counts as caught if a check failed.
    const caught = ['fail', 'unhealed'].includes(ended.verdict)
      ? ended.failures
          .filter(({ verdict }) => verdict === 'fail')
          .map(({ check, why }) => ({ scenario: scenario.id, check, message: why, run: runDir }))
      : []
    tried.caughtBy.push(...caught)
    if (caught.length === 0 && ended.verdict !== 'pass')
      doubts.push(`${scenario.id} was ${ended.verdict}: ${ended.why}`)
    if (rightly(caught) && !full) break
  }
  tried.caughtBy.sort(
    (a, b) => Number(defect.breaks?.includes(b.check) ?? 0) - Number(defect.breaks?.includes(a.check) ?? 0),
  )
  tried.verdict =
    tried.caughtBy.length > 0
      ? rightly(tried.caughtBy)
        ? 'caught'
        : 'caught otherwise'
      : doubts.length > 0
        ? 'inconclusive'
        : 'missed'
  tried.why = doubts.join('; ')
  return tried
}

/** If the twin does not start or the defect cannot be planted, the result says nothing about the checks. */
async function endedOn(
  run: () => ReturnType<RunOn>,
  scenario: CatalogueEntry,
): Promise<{ ended: ScenarioResult; runDir: string }> {
  try {
    const attempts = await run()
    const {
      scenarios: [ended],
      takes: folders,
    } = conclude(attempts, true)
    if (ended) return { ended, runDir: join(attempts[0].runDir, folders?.[ended.id] ?? '.') }
    throw new ExitError(exitCodes.inconclusive, 'the run ended without a result for the scenario')
  } catch (error) {
    if (!(error instanceof ExitError) || error.code === exitCodes.usage) throw error
    return {
      ended: {
        id: scenario.id,
        title: scenario.title,
        covers: scenario.covers,
        verdict: 'unfit',
        why: error.message,
        failures: [],
        clusterInDoubt: true,
      },
      runDir: '',
    }
  }
}

/** The results so far, saved after every run so that an interrupted command can resume. */
class Progress {
  readonly detection: Detection
  readonly #path: string

  constructor(path: string, { system, without, full }: Options, leftOut: string[]) {
    this.#path = path
    const earlier = full && existsSync(path) ? (JSON.parse(readFileSync(path, 'utf8')) as Detection) : undefined
    this.detection = earlier ?? { system, without, leftOut, clean: null, defects: [] }
  }

  has(defect: Defect): boolean {
    return this.detection.defects.some(result => result.defect === defect.name && result.verdict !== 'inconclusive')
  }

  add(result: DefectResult): void {
    this.detection.defects = [...this.detection.defects.filter(({ defect }) => defect !== result.defect), result]
    this.write({})
  }

  write(part: Partial<Detection>): void {
    Object.assign(this.detection, part)
    writeFileSync(this.#path, `${JSON.stringify(this.detection, null, 2)}\n`)
  }
}

function exitCodeOf({ clean, defects }: Detection): number {
  const inconclusive =
    (clean !== null && !['pass', 'fail'].includes(clean.verdict)) ||
    defects.some(({ verdict }) => verdict === 'inconclusive')
  if (
    clean?.verdict === 'fail' ||
    defects.some(({ verdict }) => verdict === 'missed' || verdict === 'caught otherwise')
  )
    return exitCodes.failed
  return inconclusive ? exitCodes.inconclusive : exitCodes.pass
}

function describe({ clean, defects, leftOut }: Detection): string {
  const lines = clean
    ? [
        `clean twin: ${clean.verdict}`,
        ...clean.scenarios
          .filter(({ verdict }) => verdict !== 'pass')
          .map(({ id, verdict }) => `  ${id}: ${verdict} (${clean.run})`),
      ]
    : []
  for (const { defect, verdict, caughtBy, why, what } of defects) {
    lines.push(`${verdict.padEnd(16)} ${defect}: ${what}`)
    for (const { check, scenario, run } of caughtBy) lines.push(`                 by ${check} in ${scenario} (${run})`)
    if (why) lines.push(`                 ${why}`)
  }
  if (leftOut.length > 0)
    lines.push(`not tested: ${leftOut.length} of ${leftOut.length + defects.length} defects; use --all to include them`)
  return `${withPlainIds(lines.join('\n'))}\n`
}
