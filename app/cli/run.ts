// `haywire run`: the scenarios against a cluster, a verdict, and a folder of evidence.
import { Command } from 'commander'
import { openScreen } from '../../reports/screen.ts'
import { requireBounds, systemsCalled, type CatalogueEntry } from '../catalogue/catalogue.ts'
import { askedOfTwin } from '../catalogue/capabilities.ts'
import { chooseFor, leftOut, type Asked } from '../catalogue/choose.ts'
import { checkDefects, checkNames, readDefect, type Defect } from '../catalogue/defect.ts'
import { requireSound } from '../catalogue/own-scenario.ts'
import { printPlan } from '../catalogue/plan.ts'
import { ExitError, exitCodes, gravest } from '../exit.ts'
import { holdLab } from '../run/hold-lab.ts'
import { listenForInterrupts } from '../run/interrupts.ts'
import { lanes, lanesFor } from '../run/room.ts'
import { earlierTimes, shard, shareOf } from '../run/shard.ts'
import type { Part } from '../run/whole-run.ts'
import { demonstrationFor, partsFor } from '../targets/demonstration.ts'
import { openTarget, type OpenTarget } from '../targets/open-target.ts'
import { findTwin, startable, systemMeant, twinOf, twins } from '../targets/twins.ts'
import { withBoardOptions } from './board.ts'
import { buildName, collect, requireChecks, wholeNumber, wholeNumberOrNone } from './options.ts'
import { asksForBoard, strictHelp, type Options } from './run/options.ts'
import { runRepeatedly } from './run/repeatedly.ts'

export function runCommand(): Command {
  const command = new Command('run')
    .description('run scenarios against a cluster: a twin that is started here, or a real one')
    .argument(
      '[scenario...]',
      'id (SYSTEM/NAME, see `haywire list`) or file; SYSTEM alone means all of its scenarios, and is the default; those that take a real cluster apart need --destroy',
    )
    .option(
      '--target <target>',
      `${startable.join(', ')}, the folder of a cluster, or a target file (default: the scenarios' own twin)`,
    )
    .option(
      '--demonstration <name>',
      'variant of the twin: addresses, version, number of nodes (default: the first that has what the scenarios need)',
    )
    .option('--defect <dir>', 'plant this defect in the twin first (repeatable)', collect, [])
    .option('--without <check>', 'leave this check out, to see what only it catches (repeatable)', collect, [])
    .option('--out <dir>', 'folder of the run, new or empty (default: runs/<UTC>-<name>)')
    .option('--repeat <n>', 'number of runs, with a summary at the end', wholeNumber, 1)
    .option('--retake <n>', 'repeat what a busy host made inconclusive, up to n times', wholeNumberOrNone, 0)
    .option('--strict', strictHelp)
    .option('--pause', 'wait for a key before each fault, and after what was proven')
    .option('--keep', 'leave the twin running (without scenarios that take it apart for good, unless they are named)')
    .option(
      '--hand-back',
      'end with the node active that was active before the run (without scenarios that take the cluster apart for good)',
    )
    .option('--destroy', 'on a real cluster, also run scenarios that take it apart')
    .option('--short', 'only the few scenarios that `npm test` runs')
    .option(
      '--shard <part>',
      'only this part of the scenarios, such as 2/5; `haywire merge` makes one run of all parts',
      shard,
    )
    .option('--earlier <dir>', 'with --shard: a folder of earlier runs, by whose times the parts are equally long')
    .option(
      '--lanes <n>',
      'twins beside each other, each with a part of the scenarios; auto: as many as this machine bears',
      lanes,
      1,
    )
    .option('--plan', 'print every step, fault, node and undo; touch nothing')
    .option('--yes <name>', 'name of the real cluster, as a confirmation: without it nothing is done to one')
    .option('--seed <n>', 'number in the names of what scenarios create (default: random)', wholeNumber)
    .option('--build <name>', 'what you call the build that is tested, for reports and comparisons', buildName)
    .option('--json', 'run.json on stdout, progress on stderr')
    .option('--board', 'serve a page on which everybody in the room can follow')
  return withBoardOptions(command).action(run)
}

async function run(typed: string[], asked: Options): Promise<void> {
  const { options, usual, names, defects, all } = await meantBy(typed, asked)
  const { shard: part, earlier } = options
  if (earlier !== undefined && !part)
    throw new ExitError(exitCodes.usage, '--earlier is for --shard: by those times its parts are equally long')
  const scenarios = part ? shareOf(all, part, earlier === undefined ? new Map() : earlierTimes(earlier)) : all
  const parts = partsOf(scenarios, usual, options, names.length > 0)
  const { target } = parts[0]
  if (defects.length > 0 && options.handBack)
    throw new ExitError(
      exitCodes.usage,
      '--hand-back is for clusters that somebody needs again; one with a planted defect is thrown away',
    )
  checkDefects(defects, target.described)
  await checkNames(
    defects,
    scenarios.map(({ id }) => id),
  )
  const others = names.length === 0 ? await leftOut(all, target.system, options) : []
  for (const [why, left] of Map.groupBy(others, ({ why }) => why))
    process.stderr.write(
      `left out: ${left.length > 5 ? `${left.length} scenarios` : left.map(({ id }) => id).join(', ')}, ${why}\n`,
    )
  if (options.plan) {
    for (const part of parts)
      await printPlan(part.target.described, part.scenarios, line => process.stdout.write(`${line}\n`))
    return
  }
  requireYes(target, options)
  if (options.pause && !process.stdin.isTTY && !asksForBoard(options))
    throw new ExitError(
      exitCodes.usage,
      '--pause waits for a key or a button, and there is neither a terminal nor a --board',
    )
  const screen = openScreen(process.stderr)
  const interrupts = listenForInterrupts(screen.sayInterrupted)
  await using _held = await holdLab(target.real, {
    doing: parts.flatMap(({ scenarios }) => scenarios.map(({ id }) => id)).join(', '),
    say: screen.say,
    signal: interrupts.interrupted,
  })
  const { runs, cutShort, trouble } = await runRepeatedly({
    parts,
    leftOut: others,
    askedByName: names.length > 0,
    defects,
    lanes: lanesOf(scenarios, target, options),
    options,
    screen,
    interrupts,
  })
  if (options.json) process.stdout.write(`${JSON.stringify(runs.length === 1 ? runs[0] : runs, null, 2)}\n`)
  process.exitCode = gravest([
    ...runs.map(({ exitCode }) => exitCode),
    ...(cutShort ? [exitCodes.interrupted] : []),
    trouble,
  ])
}

export type Choosing = Pick<Options, 'target' | 'demonstration' | 'defect' | 'without'> & Asked

/** The cluster and the scenarios that these words mean. Throws ExitError 2 where they mean none. */
export async function meantBy<T extends Choosing>(
  typed: string[],
  asked: T,
): Promise<{
  options: T & { target: string }
  usual: OpenTarget
  /** none where all scenarios of the system are meant */
  names: string[]
  defects: Defect[]
  all: CatalogueEntry[]
}> {
  const defects = asked.defect.map(readDefect)
  const options = { ...asked, target: asked.target ?? (await ownTwin(typed, defects)) }
  requireChecks(options.without)
  const usual = openTarget(options.target, options.demonstration)
  if (defects.length > 0 && usual.real)
    throw new ExitError(
      exitCodes.usage,
      `--defect is for twins; ${options.target} is a target file, and nothing is ever planted in a real cluster`,
    )
  // The system's own name stands for all of its scenarios.
  const names = typed.length === 1 && typed[0] === usual.system ? [] : typed
  await requireBounds(Object.keys(usual.described.bounds), usual.system)
  const all = await chooseFor(names, { system: usual.system, real: usual.real?.name }, options)
  await requireSound(usual.described, all)
  return { options, usual, names, defects, all }
}

/** Throws ExitError 2 for a real cluster that the user has not named once more. */
export function requireYes({ real }: OpenTarget, { yes }: Pick<Options, 'yes'>): void {
  if (real && yes !== real.name)
    throw new ExitError(
      exitCodes.usage,
      `${real.name} is a real cluster: its nodes will lose power, networks and services. To do that, say so with --yes ${real.name}; to see what would be done, --plan.`,
    )
}

/** Throws ExitError 2 for what several clusters at once cannot give. */
function lanesOf(scenarios: CatalogueEntry[], { name, real }: OpenTarget, options: Options): number {
  const { keep, handBack, pause } = options
  const { lanes, told } = lanesFor({
    lanes: options.lanes,
    scenarios: scenarios.length,
    target: name,
    twin: real ? undefined : findTwin(name),
    forOne: [
      ...(keep ? ['--keep'] : []),
      ...(handBack ? ['--hand-back'] : []),
      ...(pause ? ['--pause'] : []),
      ...(asksForBoard(options) ? ['--board'] : []),
    ],
  })
  if (told !== undefined) process.stderr.write(`${told}\n`)
  return lanes
}

/** That of the system or the scenarios that are named, else of the defects. */
async function ownTwin(names: string[], defects: Defect[]): Promise<string> {
  const [first = ''] = names
  if (names.length === 1 && `${first}-twin` in twins) return `${first}-twin`
  const broken = defects.map(({ system }) => system)
  const asked = names.length > 0 ? await systemsCalled(names, broken) : broken
  return twinOf(systemMeant(asked, '--target')).name
}

/**
 * Scenarios get the twin that they need, and a new one after one that was taken apart for good. A twin that somebody
 * wants afterwards is the only one.
 */
function partsOf(
  scenarios: CatalogueEntry[],
  usual: OpenTarget,
  { target, demonstration, keep, handBack }: Options & { target: string },
  askedByName: boolean,
): [Part, ...Part[]] {
  const twin = findTwin(target)
  if (!twin || demonstration !== undefined) return [partOn(usual, scenarios)]
  if (keep || handBack)
    return [partOn(askedByName ? openTarget(target, demonstrationFor(twin, scenarios)) : usual, scenarios)]
  const [first, ...others] = partsFor(twin, scenarios).map(part =>
    partOn(openTarget(target, part.demonstration), part.scenarios),
  )
  return first ? [first, ...others] : [partOn(usual, scenarios)]
}

function partOn(target: OpenTarget, scenarios: CatalogueEntry[]): Part {
  return { target, scenarios, wanted: askedOfTwin(scenarios) }
}
