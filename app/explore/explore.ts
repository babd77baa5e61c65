// Runs random fault sequences, and shrinks each failing one until nothing more can be removed.
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import type { Target } from '../../harness/target/target.ts'
import { textOf } from '../../harness/text/error-text.ts'
import { readHistory } from '../../harness/history/history.ts'
import { oneLine, plain } from '../../reports/redact.ts'
import { buildOf } from '../../reports/run-file.ts'
import { count } from '../../reports/say.ts'
import type { Screen } from '../../reports/terminal/screen.ts'
import { chooseScenarios } from '../catalogue/catalogue.ts'
import { shownFolder, type Defect } from '../catalogue/defect.ts'
import { failuresIn, sayReasons } from '../../reports/verdict/reasons.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { versions } from '../project.ts'
import { unused } from '../run/folder.ts'
import type { Interrupts } from '../run/interrupts.ts'
import { runOn } from '../run/run-on.ts'
import type { ScenarioResult } from '../scenario/result.ts'
import type { OpenTarget } from '../targets/open-target.ts'
import { choose } from './choose.ts'
import { kindsFor, type KindName } from './kinds.ts'
import { Exploration, isKnown } from './exploration.ts'
import { earliestFirst, failuresOf, faultStartsIn, type Failed } from './failures.ts'
import { scenarioFile } from './scenario-file.ts'
import { saySequence, sequences, type Sequence } from './sequence.ts'
import { shrink } from './shrink.ts'
import { displayId } from '../../harness/history/stored-ids.ts'

interface ExploreOptions {
  target: OpenTarget
  defects: Defect[]
  seed: number
  /** no sequence starts after this `performance.now()` time */
  untilMs: number
  out: string
  /** the user's label for the build under test */
  build?: string
  interrupts: Interrupts
  screen: Screen
}

/** Returns what was tried and found, even if an error ended the exploration early. */
export async function explore(options: ExploreOptions): Promise<{ record: Exploration; stopped?: unknown }> {
  const { target, out, seed, interrupts } = options
  const { described } = target
  const found = target.real || !described.twin ? await inspected(options) : described
  if (kindsFor(found).length === 0)
    throw new ExitError(
      exitCodes.usage,
      `${described.name} supports none of the faults. Run \`haywire target check\` to see why.`,
    )
  mkdirSync(out, { recursive: true })
  const record = new Exploration(out, seed)
  record.begin({
    target: { name: target.name, system: target.system, ...(target.real && { yes: target.real.name }) },
    planted: options.defects.map(shownFolder),
    build: buildOf({ versions: versions(options.build) }),
  })
  try {
    const possible = kindsFor(found, record.kept.faultSet ?? 1)
    const all = sequences(possible, described.nodes.length)
    const limited = { ...options, target: { ...target, described: { ...described, mayLose: found.mayLose } } }
    await tryAll({ ...limited, record, possible, all, player: new Player(limited) })
    record.end(interrupts.interrupted.aborted ? 'interrupted' : undefined)
    return { record }
  } catch (stopped) {
    record.end(interrupts.interrupted.aborted ? 'interrupted' : textOf(stopped))
    return { record, stopped }
  }
}

/** Only the nodes can tell which faults a real cluster or a virtual machine supports. Each sequence attaches to them again. */
async function inspected({ target, screen, interrupts }: ExploreOptions): Promise<Target> {
  const up = await target.up({ defects: [], say: screen.say, signal: interrupts.interrupted })
  await up.down()
  return up.target
}

interface Exploring extends ExploreOptions {
  record: Exploration
  /** the faults that the target supports; `all` generates sequences of them */
  possible: readonly KindName[]
  all: ReturnType<typeof sequences>
  player: Pick<Player, 'play'>
}

/** Runs sequences until the time is up. */
export async function tryAll(exploring: Exploring): Promise<void> {
  const { target, untilMs, interrupts, screen, record, possible, all, player } = exploring
  const { mayLose } = target.described
  while (performance.now() < untilMs && !interrupts.interrupted.aborted) {
    const turn = record.kept.tried.length
    const planned = await choose({ record, possible, all, mayLose })
    if (!planned) continue
    const name = `${record.kept.seed}-${turn + 1}`
    screen.say(`${turn + 1}: ${saySequence(planned)}`)
    const played = await player.play(name, planned)
    const { failures, injected, ...tried } = played
    // A run ends at a failure, or at a fault that cannot be injected. Later faults are neither tested nor its cause.
    const sequence = planned.slice(0, Math.max(1, injected ?? Infinity))
    record.add({ sequence, ...tried, failed: checksOf(failures) })
    if (failures.length === 0) screen.say(sayInconclusive(played) ?? 'passed')
    // If a real cluster was left broken, keep the sequence as it is: shrinking would inject more faults.
    const shrinking = isOffLimits(target, played) ? { ...exploring, untilMs: 0 } : exploring
    // A known failure must not hide another one in the same run.
    for (const failure of failures)
      while (!isKnown(sequence, failure.check, record.kept.found))
        await shrinkToScenario(shrinking, { name, sequence, failure, played })
    requireHealthy(target, played)
  }
}

async function shrinkToScenario(
  { target, out, untilMs, interrupts, screen, record, all, player }: Exploring,
  { name, sequence, failure, played }: { name: string; sequence: Sequence; failure: Failed; played: Played },
): Promise<void> {
  const { begun } = failure
  // Several checks can fail from the same faults, and not all of them fail every time.
  const together = played.failures.filter(
    other => other === failure || (other.begun === begun && !isKnown(sequence, other.check, record.kept.found)),
  )
  const brokeAgain = ({ failures }: Played): Failed | undefined =>
    together.flatMap(({ check }) => failures.filter(same => same.check === check))[0]
  const { mayLose } = target.described
  let last = played
  let hasGaps = false
  screen.say(`${checksOf(together).join(' and ')} failed: shrinking the sequence`)
  const shortest = await shrink({
    sequence,
    begun,
    all,
    mayLose,
    untilMs,
    signal: interrupts.interrupted,
    fails: async (shorter, n) => {
      screen.say(`trying: ${saySequence(shorter)}`)
      const again = await player.play(`${name}-${n}`, shorter)
      requireHealthy(target, again)
      const same = brokeAgain(again)
      const inconclusive = sayInconclusive(again)
      screen.say(same ? `${same.check} failed again` : (inconclusive ?? 'not reproduced'))
      hasGaps ||= inconclusive !== undefined
      if (same) last = again
      return same !== undefined
    },
  })
  // Use the message of the run that is kept, so that the times match.
  const { check, why } = brokeAgain(last) ?? failure
  const file = `${displayId('check', check)}-${name}.ts`
  const { tries } = shortest
  const isCut = shortest.isCut || hasGaps
  writeFileSync(
    join(out, file),
    scenarioFile(shortest.sequence, {
      mayLose,
      why: [
        `Found by haywire explore: ${displayId('check', check)} failed.`,
        tries === 0
          ? `${isCut ? 'Shrinking did not start' : 'It could not be shrunk'}.`
          : `Shrunk from ${sequence.length} faults in ${count(tries, 'run')}${isCut ? ', but may not be minimal' : ''}.`,
        record.again(relative('.', join(out, file))),
      ],
    }),
  )
  const also = last.failures.filter(other => other.check !== check).map(({ check, why }) => ({ check, why }))
  record.addFound({
    check,
    why,
    ...(also.length > 0 ? { also } : {}),
    sequence: shortest.sequence,
    file,
    ...(last.run === undefined ? {} : { run: last.run }),
    shortenedIn: tries,
    ...(isCut ? { isCut } : {}),
  })
  if (shortest.stopped !== undefined) throw shortest.stopped
}

interface Played extends Pick<ScenarioResult, 'verdict' | 'why'> {
  failures: Failed[]
  /** how many faults were requested, unless it passed */
  injected?: number
  run?: string
}

const checksOf = (failures: Failed[]): string[] => failures.map(({ check }) => check)

function sayInconclusive({ verdict, failures, why }: Played): string | undefined {
  return verdict === 'pass' || failures.length > 0 ? undefined : `inconclusive: ${oneLine(why.split('\n')[0] ?? '')}`
}

/** An unhealthy or unhealed real cluster gets no more faults. A twin is new for each sequence. */
function isOffLimits({ real }: OpenTarget, { verdict }: Played): boolean {
  return real !== undefined && (verdict === 'unhealed' || verdict === 'unfit')
}

function requireHealthy(target: OpenTarget, played: Played): void {
  if (isOffLimits(target, played))
    throw new ExitError(
      played.verdict === 'unfit' ? exitCodes.unfit : exitCodes.unhealed,
      `stopped testing ${target.described.name}: ${plain(played.why)}`,
    )
}

/** Runs each sequence as its own scenario, and keeps only the folders of runs that did not pass. */
class Player {
  readonly #options: ExploreOptions

  constructor(options: ExploreOptions) {
    this.#options = options
  }

  async play(name: string, sequence: Sequence): Promise<Played> {
    const { target, defects, out, build, interrupts, screen } = this.#options
    // Do not reuse the folder of a killed run: its journal may be needed for healing.
    const folder = unused(join(out, name))
    const file = `${folder}.ts`
    writeFileSync(
      file,
      scenarioFile(sequence, {
        mayLose: target.described.mayLose,
        why: ['Tried by haywire explore.'],
      }),
    )
    const scenarios = await chooseScenarios([file], target.system)
    const { result, runDir, removed } = await runOn({
      target,
      scenarios,
      defects,
      without: [],
      out: folder,
      ...(build === undefined ? {} : { build }),
      interrupts,
      screen,
    })
    await removed
    const [ended] = result.scenarios
    if (!ended) throw new ExitError(exitCodes.inconclusive, 'the run ended without a result for the scenario')
    // A run-wide check can fail although the scenario passed.
    const { verdict, why } = ended.verdict === 'pass' ? { ...result, why: sayReasons(result.reasons) } : ended
    const failed = failuresOf({ verdict, why, failures: [...ended.failures, ...failuresIn(result.runChecks)] })
    const history = verdict === 'pass' ? [] : readHistory(join(runDir, 'history.jsonl'))
    if (verdict === 'pass') for (const path of [runDir, file]) rmSync(path, { recursive: true, force: true })
    return {
      verdict,
      why,
      failures: earliestFirst(failed, history),
      ...(verdict === 'pass' ? {} : { injected: faultStartsIn(history).length, run: relative(out, runDir) }),
    }
  }
}
