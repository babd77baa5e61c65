// `haywire fleet add`: queues `haywire run` and `haywire explore` commands for the next free worker.
import { randomInt } from 'node:crypto'
import { Command, type Option } from 'commander'
import { count } from '../../../reports/say.ts'
import { argumentsOf } from '../../catalogue/catalogue.ts'
import { checkDefects, checkNames } from '../../catalogue/defect.ts'
import { testPlanOf } from '../../catalogue/test-plan/in-run.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import { longestSeconds, type Job } from '../../fleet/jobs.ts'
import type { OpenTarget } from '../../targets/open-target.ts'
import { exploreCommand, resolveArguments as resolveExploration } from '../explore.ts'
import { positiveInteger } from '../options.ts'
import { printLeftOut, resolveArguments, requireYes, runCommand, type Choosing } from '../run.ts'
import { oldFlagName } from '../old-names.ts'
import { withFleet } from './open.ts'

interface Seeds {
  seed?: number
  seeds: number
}

/** The queue aborts a longer job. One hour is left for starting the twin and finishing the last sequence. */
const longestExplorationHours = longestSeconds / 3600 - 1

export function addCommand(): Command {
  return new Command('add')
    .description('add jobs to the queue, one for each scenario')
    .addCommand(addRuns(), { isDefault: true })
    .addCommand(addExplorations())
}

function addRuns(): Command {
  const { command, told } = forQueue(runCommand(), [
    'target',
    'variant',
    'case',
    'defect',
    'without',
    'expected-failures',
    'rerun',
    'short',
    'yes',
    'seed',
    'build',
  ])
  return command
    .description('queue scenarios, each as its own run; takes the arguments of `haywire run` (default)')
    .option('--seeds <n>', 'run each scenario n times, with different seeds', positiveInteger, 1)
    .action(async (typed: string[], options: Choosing & Seeds & { yes?: string }) => {
      const { usual, all, defects, withheld } = await resolveArguments(typed, { ...options, queued: true })
      checkDefects(defects, usual.described)
      const ids = all.map(({ id }) => id)
      await checkNames(defects, ids)
      printLeftOut(withheld)
      requireYes(usual, options)
      // A test plan is one job, because its order matters.
      const jobs = (testPlanOf(all) ? all.slice(0, 1) : all).flatMap(scenario =>
        seedsOf(options).map(seed => ({
          name: [scenario.id.replace('/', '-'), ...(options.seeds > 1 ? [seed] : [])].join('-'),
          words: ['run', ...argumentsOf(scenario.testPlan ? all : [scenario]), ...told, '--seed', String(seed)],
        })),
      )
      await addAll(usual, jobs, ['--target', usual.name])
    })
}

function addExplorations(): Command {
  const { command, told } = forQueue(exploreCommand(), ['for', 'defect', 'seed', 'yes', 'build'])
  return command
    .description('queue random fault sequences; takes the arguments of `haywire explore`')
    .option('--seeds <n>', 'number of jobs, each with a different seed', positiveInteger, 1)
    .action(async (asked: string, options: { for: number; defect: string[]; yes?: string } & Seeds) => {
      if (options.for > longestExplorationHours * 60)
        throw new ExitError(
          exitCodes.usage,
          `--for can be at most ${longestExplorationHours}h in the queue, which aborts a job after a day. ` +
            'Split the time into several jobs, such as --for 12h --seeds 4.',
        )
      const { target } = resolveExploration(asked, options)
      const jobs = seedsOf(options).map(seed => ({
        name: `explore-${target.described.name}-${seed}`,
        words: ['explore', ...told, '--seed', String(seed)],
      }))
      await addAll(target, jobs, [asked])
    })
}

/**
 * Reduces a command to the options that make sense unattended, and records them as they are typed. The target and the
 * seed are not recorded, because each job gets its own.
 */
function forQueue(command: Command, kept: string[]): { command: Command; told: string[] } {
  const options = command.options as Option[]
  options.splice(0, options.length, ...options.filter(option => kept.includes(option.name())))
  const told: string[] = []
  for (const option of options.filter(option => !['target', 'yes', 'seed', 'case'].includes(option.name())))
    command.on(`option:${option.name()}`, (value?: string) => {
      // Workers that run an older release know only the old flag names.
      told.push(oldFlagName(`--${option.name()}`), ...(value === undefined ? [] : [value]))
    })
  return { command, told }
}

function seedsOf({ seed, seeds }: Seeds): number[] {
  const most = 2 ** 31
  const first = seed ?? randomInt(1, most - seeds)
  return Array.from({ length: seeds }, (_, index) => first + index)
}

/** A twin is named in the job. For a lab, each worker uses its own target file. */
async function addAll(target: OpenTarget, jobs: Pick<Job, 'name' | 'words'>[], twin: string[]): Promise<void> {
  const { real } = target
  // Include milliseconds: if two batches had the same name, one's runs would replace the other's.
  const batch = `${new Date().toISOString().replaceAll(/[-:.]/g, '')}-${target.described.name}`
  await withFleet({}, fleet =>
    fleet.add(
      jobs.map(({ name, words }) => ({
        batch,
        name,
        ...(real ? { words, lab: real.name } : { words: [...words, ...twin] }),
      })),
    ),
  )
  process.stdout.write(
    `${count(jobs.length, 'job')} added as ${batch}. The runs go to a folder of that name. ` +
      'Follow them with `haywire fleet status`.\n',
  )
}
