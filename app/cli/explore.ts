// `haywire explore`: looks for failures that nobody thought of, for as long as there is time.
import { randomInt } from 'node:crypto'
import { join, resolve } from 'node:path'
import { Command, Option } from 'commander'
import { oneLine } from '../../reports/redact.ts'
import { count } from '../../reports/say.ts'
import { openScreen } from '../../reports/screen.ts'
import { checkDefects, readDefect, type Defect } from '../catalogue/defect.ts'
import { ExitError, exitCodes, gravest, type ExitCode } from '../exit.ts'
import { explore } from '../explore/explore.ts'
import { isDecided, sayFaults, type Exploration } from '../explore/exploration.ts'
import { runsDir } from '../project.ts'
import { holdLab } from '../run/hold-lab.ts'
import { listenForInterrupts } from '../run/interrupts.ts'
import { openTarget, type OpenTarget } from '../targets/open-target.ts'
import { twins } from '../targets/twins.ts'
import { buildName, collect, minutes, wholeNumber } from './options.ts'

interface Options {
  for: number
  defect: string[]
  seed?: number
  out?: string
  build?: string
  yes?: string
  json?: boolean
}

export function exploreCommand(): Command {
  return new Command('explore')
    .description(
      'try sequences of faults that nobody has written, and shorten what fails to a scenario: overlapping, chosen by a seed, each where most is new',
    )
    .argument(
      '<target>',
      `${Object.values(twins)
        .map(({ system }) => system)
        .join(', ')}: a twin of it; or what \`haywire run --target\` takes`,
    )
    .addOption(
      new Option('--for <time>', 'how long: 30min, 8h; a sequence that has begun is finished')
        .argParser(minutes)
        .default(60, '1h'),
    )
    .option('--defect <dir>', 'plant this defect in the twin first (repeatable)', collect, [])
    .option('--seed <n>', 'the same seed tries the same sequences (default: random)', wholeNumber)
    .option(
      '--out <dir>',
      'its folder; one that is there is gone on with (default: runs/explore-<target>, with the names of defects)',
    )
    .option('--yes <name>', 'name of the real cluster, as a confirmation: without it nothing is done to one')
    .option('--build <name>', 'what you call the build that is tested, for reports and comparisons', buildName)
    .option('--json', 'explore.json on stdout, progress on stderr')
    .action(run)
}

async function run(asked: string, options: Options): Promise<void> {
  const { target, defects } = meantBy(asked, options)
  const out = resolve(
    options.out ?? join(runsDir(), ['explore', target.described.name, ...defects.map(({ name }) => name)].join('-')),
  )
  const screen = openScreen(process.stderr)
  const interrupts = listenForInterrupts(screen.sayInterrupted)
  try {
    await using _held = await holdLab(target.real, {
      doing: 'explore',
      say: screen.say,
      signal: interrupts.interrupted,
    })
    const { record, stopped } = await explore({
      target,
      defects,
      seed: options.seed ?? randomInt(2 ** 31),
      untilMs: performance.now() + options.for * 60_000,
      out,
      ...(options.build === undefined ? {} : { build: options.build }),
      interrupts,
      screen,
    })
    process.stdout.write(options.json ? `${JSON.stringify(record.kept, null, 2)}\n` : describe(record, out))
    const { aborted } = interrupts.interrupted
    process.exitCode = aborted ? exitCodes.interrupted : exitCodeOf(record)
    if (stopped instanceof ExitError)
      throw new ExitError(
        gravest([
          stopped.code,
          ...(aborted ? [exitCodes.interrupted] : []),
          ...(record.kept.found.length > 0 ? [exitCodes.failed] : []),
        ]),
        stopped.message,
        { cause: stopped },
      )
    // A twin that an interrupt keeps from starting says so, too.
    if (stopped !== undefined && !aborted) throw stopped
  } finally {
    interrupts.stop()
  }
}

/** Throws ExitError 2 where nothing can be explored by these words. */
export function meantBy(
  asked: string,
  { defect, yes }: Pick<Options, 'defect' | 'yes'>,
): { target: OpenTarget; defects: Defect[] } {
  const target = openTarget(`${asked}-twin` in twins ? `${asked}-twin` : asked)
  const defects = defect.map(readDefect)
  checkDefects(defects, target.described)
  if (target.real && defects.length > 0)
    throw new ExitError(exitCodes.usage, '--defect is for twins; nothing is ever planted in a real cluster')
  if (target.real && yes !== target.real.name)
    throw new ExitError(
      exitCodes.usage,
      `${target.real.name} is a real cluster: its nodes will lose power and networks, again and again. To do that, say so with --yes ${target.real.name}.`,
    )
  return { target, defects }
}

function exitCodeOf({ kept: { found, tried } }: Exploration): ExitCode {
  if (found.length > 0) return exitCodes.failed
  return tried.some(({ verdict }) => verdict === 'pass') ? exitCodes.pass : exitCodes.inconclusive
}

function describe(record: Exploration, out: string): string {
  const { found, tried, seed } = record.kept
  const undecided = tried.filter(one => !isDecided(one)).length
  return [
    ...found.flatMap(found => [
      `FOUND  ${found.check}: ${sayFaults(found)}`,
      `       ${oneLine(found.why.split('\n')[0] ?? '')}`,
      `       again: ${record.again(join(out, found.file))}`,
      ...(found.run === undefined ? [] : [`       report: ${join(out, found.run, 'report.html')}`]),
    ]),
    `${count(tried.length, 'sequence')}, ${undecided} undecided; ${count(found.length, 'failure')} found. ${count(record.seen.size, 'pair')} of faults met. Seed ${seed}`,
    '',
  ].join('\n')
}
