// `haywire explore`: runs random fault sequences for a given time, and shrinks each failure to a scenario.
import { randomInt } from 'node:crypto'
import { join, resolve } from 'node:path'
import { Command, Option } from 'commander'
import { oneLine } from '../../reports/redact.ts'
import { count } from '../../reports/say.ts'
import { openScreen } from '../../reports/terminal/screen.ts'
import { checkDefects, readDefect, type Defect } from '../catalogue/defect.ts'
import { ExitError, exitCodes, gravest, type ExitCode } from '../exit.ts'
import { explore } from '../explore/explore.ts'
import { isDecided, sayFaults, type Exploration } from '../explore/exploration.ts'
import { runsDir } from '../project.ts'
import { holdLab } from '../run/hold-lab.ts'
import { listenForInterrupts } from '../run/interrupts.ts'
import { withoutOutageConsent } from '../targets/blast-radius.ts'
import { openTarget, type OpenTarget } from '../targets/open-target.ts'
import { twins } from '../targets/twins.ts'
import { buildName, collect, minutes, positiveInteger } from './options.ts'
import { buildHelp, yesHelp } from './help.ts'
import { displayId } from '../../harness/history/stored-ids.ts'
import { jsonText, withPlainIds } from '../../reports/plain-ids.ts'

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
      'Run random, overlapping fault sequences and shrink each failure to a minimal scenario file. ' +
        'Untested combinations of faults are tried first.',
    )
    .argument(
      '<target>',
      `${Object.values(twins)
        .map(({ system }) => system)
        .join(', ')} for that system's twin, or any target that \`haywire run --target\` accepts`,
    )
    .addOption(
      new Option('--for <time>', 'how long to run, such as 30min or 8h; the last sequence always finishes')
        .argParser(minutes)
        .default(60, '1h'),
    )
    .option('--defect <dir>', 'plant this defect in the twin first (repeatable)', collect, [])
    .option('--seed <n>', 'random seed; the same seed gives the same sequences (default: random)', positiveInteger)
    .option(
      '--out <dir>',
      'output folder; if it exists, resume from it (default: runs/explore-<target>, plus the defect names)',
    )
    .option('--yes <name>', yesHelp)
    .option('--build <name>', buildHelp, buildName)
    .option('--json', 'print explore.json on stdout and progress on stderr')
    .action(run)
}

async function run(asked: string, options: Options): Promise<void> {
  const { target, defects } = resolveArguments(asked, options)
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
    process.stdout.write(options.json ? `${jsonText(record.kept)}\n` : describe(record, out))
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
    // An interrupt while the twin starts also causes an error, which is not reported.
    if (stopped !== undefined && !aborted) throw stopped
  } finally {
    interrupts.stop()
  }
}

/** Resolves the target and the defects. Throws ExitError 2 if they cannot be explored. */
export function resolveArguments(
  asked: string,
  { defect, yes }: Pick<Options, 'defect' | 'yes'>,
): { target: OpenTarget; defects: Defect[] } {
  const target = openTarget(`${asked}-twin` in twins ? `${asked}-twin` : asked)
  const defects = defect.map(readDefect)
  checkDefects(defects, target.described)
  if (target.real && defects.length > 0)
    throw new ExitError(
      exitCodes.usage,
      '--defect works only with twins. Haywire never plants a defect in a real cluster.',
    )
  if (target.real && yes !== target.real.name)
    throw new ExitError(
      exitCodes.usage,
      `${target.real.name} is a real cluster. ` +
        'Haywire will repeatedly power off its nodes and partition its network. ' +
        `Confirm with --yes ${target.real.name}.`,
    )
  return { target: withoutOutageConsent(target), defects }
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
      `FOUND  ${displayId('check', found.check)}: ${sayFaults(found)}`,
      `       ${oneLine(withPlainIds(found.why).split('\n')[0] ?? '')}`,
      `       rerun: ${record.again(join(out, found.file))}`,
      ...(found.run === undefined ? [] : [`       report: ${join(out, found.run, 'report.html')}`]),
    ]),
    `${count(tried.length, 'sequence')}, ${undecided} inconclusive; ${count(found.length, 'failure')} found. ` +
      `${count(record.seen.size, 'fault pair')} tested. Seed ${seed}`,
    '',
  ].join('\n')
}
