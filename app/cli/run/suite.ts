// `haywire run --resume` without a test plan: which scenarios are run, and how they join the earlier run's folder.
import { cpSync, mkdtempDisposableSync, readFileSync, realpathSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { isAbsolute, join, resolve } from 'node:path'
import { keepBeforeResume } from '../../../reports/before-resume.ts'
import { writeConcludedReports } from '../../../reports/index.ts'
import { readConcluded, countedEnding, type ScenarioEnd } from '../../../reports/run-file.ts'
import { count } from '../../../reports/say.ts'
import { runAt, type StartedRun } from '../../../reports/test-plan/earlier-runs.ts'
import { isLeft } from '../../../reports/verdict/left.ts'
import { openConcluded } from '../../../reports/verdict/open-run.ts'
import { suiteScenarios, type Suite } from '../../../reports/verdict/resumed.ts'
import type { CatalogueEntry } from '../../catalogue/catalogue.ts'
import { digestOf } from '../../catalogue/test-plan/chains.ts'
import { versions } from '../../project.ts'
import type { Lineage } from '../../run/begin.ts'
import { longestTimes } from '../../run/budget.ts'
import { asUsage, makeRunFolder, markLatest, requireEmpty } from '../../run/folder.ts'
import { glossary } from '../../run/glossary.ts'
import { fromHere, namesOf, nextCommands, notPassed, type NextCommands } from '../../run/next-commands.ts'
import { rerunCommand } from '../../run/rerun-command.ts'
import { rerunFolder, writeConclusion, type ConcludedRun } from '../../run/reruns.ts'
import { cannotResume, clusterIdentity, portableDigestsOf, refuse } from '../../run/resumed-runs.ts'
import { endKilledParts, startedParts, suiteToResume } from '../../run/resumed-suite.ts'
import { headOf } from '../../scenario/result.ts'
import { say, type Asked } from './asked.ts'

/** A run of scenarios, with the earlier parts that it continues, if any. */
export class ResumableSuite implements Lineage {
  readonly cluster: string[]
  readonly targetDigests: Record<string, string>
  readonly suite: Suite
  earlier: StartedRun[] = []
  /** by scenario, how long its longest earlier attempt took */
  tookMs = new Map<string, number>()
  readonly #asked: Asked
  #selected: CatalogueEntry[]
  #hasAdded = false
  #resumed: { folder: string; standing: ConcludedRun } | undefined

  /** `selected` is all that was asked for, or its shard. Throws ExitError 2 if the run to resume does not fit. */
  static async of(asked: Asked, selected: CatalogueEntry[]): Promise<ResumableSuite> {
    const suite = new ResumableSuite(asked, selected)
    const { resume } = asked.options
    if (resume !== undefined)
      await suite.#open(resume).catch((error: unknown) => {
        throw asUsage('cannot resume', error)
      })
    return suite
  }

  private constructor(asked: Asked, selected: CatalogueEntry[]) {
    const { usual, defects, options } = asked
    this.#asked = asked
    this.#selected = selected
    this.cluster = clusterIdentity(usual, { variant: options.variant, defects })
    this.targetDigests = portableDigestsOf(usual)
    this.suite = {
      scenarios: selected.map(one => entryOf(one, asked)),
      versions: versions(options.build),
      command: rerunCommand([], { ...options, short: false }),
      shard: options.shard && `${options.shard.number}/${options.shard.of}`,
    }
  }

  /** The folder that is continued. */
  get folder(): string | undefined {
    return this.#resumed?.folder
  }

  /** The scenarios to run, which may be none. Those that `--case` names are run even if they have a result. */
  choose(): CatalogueEntry[] {
    if (!this.#resumed) return this.#selected
    const { folder, standing } = this.#resumed
    const { case: named, budget } = this.#asked.options
    const those = (isOpen: (one: ScenarioEnd) => boolean): CatalogueEntry[] =>
      this.#selected.filter(({ id }) => standing.scenarios.every(one => one.id !== id || isOpen(one)))
    const left = those(isLeft)
    // A scenario that is always inconclusive must not use up every budget.
    const open = budget && left.length > 0 ? left : those(one => isLeft(one) || countedEnding(one) === 'inconclusive')
    const chosen = this.#selected.filter(one => named ?? (one.onlyWith ? open.length > 0 : open.includes(one)))
    say(
      chosen.length > 0
        ? `resuming ${folder} with ${chosen.length} of ${count(standing.scenarios.length, 'scenario')}`
        : `Nothing was run: each of these scenarios has a result in ${folder}, which ended at ${standing.endedAt}.`,
    )
    return chosen
  }

  /** Creates the folder of a new part. The run then counts as unfinished until it gets a new conclusion. */
  addPart(): string {
    const { folder, standing } = this.#moved()
    const partDir = makeRunFolder({ name: '', out: rerunFolder([{ runDir: folder }]) })
    if (this.#hasAdded) return partDir
    this.#hasAdded = true
    keepBeforeResume(folder, partDir)
    const open = standing.verdict === 'pass' && ({ verdict: 'inconclusive', exitCode: 4 } as const)
    writeConclusion(folder, { ...standing, ...open, resuming: true })
    return partDir
  }

  /** The result of all parts. `own` has this command's scenarios, including those that have no history. */
  conclude(own: ConcludedRun): ConcludedRun {
    const { folder } = this.#moved()
    return openConcluded(folder, glossary(), { concluding: { last: own } }).run as ConcludedRun
  }

  /** The result if there is nothing to run. The reports are written only if the earlier run did not get that far. */
  async asItStands(): Promise<{ runDir: string; result: ConcludedRun }> {
    const { folder, standing } = this.#moved()
    const result = { ...standing, ...this.commandsAfter(standing.scenarios, folder) }
    const { resuming, takes, scenarios } = readConcluded(folder)
    if (resuming || (!takes && (this.earlier.length > 1 || scenarios.length < result.scenarios.length))) {
      writeConclusion(folder, result)
      await writeConcludedReports(folder, glossary())
    }
    return { runDir: folder, result }
  }

  commandsAfter(ended: ScenarioEnd[], runDir: string): NextCommands {
    const { names, options, defects } = this.#asked
    const suite = { ...this.suite, scenarios: suiteScenarios([...this.earlier.map(({ run }) => run), this]) }
    const isAlone = suite.scenarios.filter(({ onlyWith }) => !onlyWith).length === 1 && !suite.shard && !this.#resumed
    if (isAlone || defects.length > 0 || options.repeat > 1 || options.soak !== undefined) {
      const open = namesOf(notPassed(ended), suite)
      return { rerun: isAlone || open.length === 0 ? undefined : rerunCommand(open, options) }
    }
    const selectsAll =
      !options.case && ended.every(one => !isLeft(one) || this.#selected.some(({ id }) => id === one.id))
    const same = [
      rerunCommand(names, options),
      ...(suite.shard ? [`--shard ${suite.shard}`] : []),
      ...(options.workers === 1 ? [] : [`--workers ${options.workers}`]),
      ...(options.rerun > 0 ? [`--rerun ${options.rerun}`] : []),
      ...(options.keep ? ['--keep'] : []),
    ]
    return nextCommands(ended, runDir, suite, selectsAll ? same.join(' ') : undefined)
  }

  async #open(resume: string | true): Promise<void> {
    const { all, without, options } = this.#asked
    const { out, strict = false, shard } = options
    const { cluster, suite, targetDigests } = this
    const folder = suiteToResume(resume, { cluster, suite, without, strict, out, repeats: options.case !== undefined })
    if (folder === undefined) {
      const none = `${out ?? 'runs/'} has no run of these scenarios on this target and build`
      return options.case
        ? refuse(`${none}. Give its folder: --resume FOLDER`)
        : say(`${none}, so this one starts anew`)
    }
    if (out !== undefined && runAt(out)?.folder !== folder) requireEmpty(out)
    this.earlier = startedParts(folder)
    if (shard) {
      // Newer durations would deal the scenarios out differently.
      const share = suiteScenarios(this.earlier.map(({ run }) => run))
      this.#selected = all.filter(({ id }) => share.some(one => one.id === id))
      suite.scenarios = this.#selected.map(one => entryOf(one, this.#asked))
    }
    // A dry run changes nothing.
    using copy = options.plan ? mkdtempDisposableSync(join(realpathSync(tmpdir()), 'haywire-resume-')) : undefined
    if (copy) cpSync(folder, copy.path, { recursive: true })
    await endKilledParts(copy?.path ?? folder)
    const concluding = { next: { suite, targetDigests, productVersions: [] } }
    const { parts, run } = openConcluded(copy?.path ?? folder, glossary(), { concluding })
    if (run.damage[0] !== undefined) cannotResume(folder, `a failure may be lost, because ${run.damage[0]}`)
    this.tookMs = longestTimes(parts.flatMap(part => part.run.scenarios))
    this.#resumed = { folder, standing: run as ConcludedRun }
  }

  /** With another `--out`, the run goes on in a copy. */
  #moved(): { folder: string; standing: ConcludedRun } {
    if (!this.#resumed) throw new Error('no run is being resumed')
    const { out } = this.#asked.options
    if (out === undefined) markLatest(this.#resumed.folder)
    else if (!runAt(out)) {
      cpSync(this.#resumed.folder, out, { recursive: true })
      this.#resumed.folder = resolve(out)
      this.earlier = startedParts(out)
    }
    return this.#resumed
  }
}

function entryOf(scenario: CatalogueEntry, { expectedFailures }: Asked): Suite['scenarios'][number] {
  const { file } = scenario
  const expected = expectedFailures?.flatMap(one => (one.scenario === scenario.id ? one.check : [])).toSorted()
  if (!isAbsolute(file)) return { ...headOf(scenario), expected }
  return {
    ...headOf(scenario),
    expected,
    file: fromHere(file),
    digest: digestOf(readFileSync(file, 'utf8').split(/\r?\n/)),
  }
}
