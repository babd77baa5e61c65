// Assembles the `haywire` program from its commands, each of which has its own file.
import { Command } from 'commander'
import { whyNotLinux } from '../../harness/host/linux.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { haywireVersion } from '../project.ts'
import { examples } from './help.ts'
import { acceptOldFlags } from './old-names.ts'

type Load = () => Promise<Command>

/** The commands by their heading in `--help`, in the order shown. */
const groups: Record<string, Record<string, Load>> = {
  'Run tests:': {
    run: async () =>
      (await import('./run.ts'))
        .runCommand()
        .addHelpText(
          'after',
          examples(
            'run any/loss-of-the-holder --target keepalived --dashboard',
            'run any/loss-of-the-holder --target my-cluster.yaml --plan',
            'run --target my-cluster.yaml --yes my-cluster',
          ),
        ),
    list: async () => (await import('./list.ts')).listCommand(),
    explore: async () =>
      (await import('./explore.ts'))
        .exploreCommand()
        .enablePositionalOptions()
        .addCommand((await import('./explore/report.ts')).exploreReportCommand())
        .addHelpText('after', examples('explore keepalived --for 30min --out runs/night', 'explore report runs/night')),
    'test-checks': async () => (await import('./test-checks.ts')).testChecksCommand(),
  },
  'Set up clusters and this machine:': {
    target: async () => (await import('./target.ts')).targetCommand(),
    lab: async () => (await import('./lab.ts')).labCommand(),
    doctor: async () => (await import('./doctor.ts')).doctorCommand(),
    engine: async () => (await import('./engine.ts')).engineCommand(),
  },
  'Stop and clean up:': {
    stop: async () => (await import('./stop.ts')).stopCommand(),
    resume: async () => (await import('./resume.ts')).resumeCommand(),
    heal: async () => (await import('./heal.ts')).healCommand(),
  },
  'Work with results:': {
    report: async () => (await import('./report.ts')).reportCommand(),
    dashboard: async () => (await import('./dashboard.ts')).dashboardCommand(),
    judge: async () => (await import('./judge.ts')).judgeCommand(),
    'acceptance-report': async () => (await import('./acceptance-report.ts')).acceptanceReportCommand(),
    verify: async () => (await import('./verify.ts')).verifyCommand(),
    parse: async () => (await import('./parse.ts')).parseCommand(),
  },
  'Use several machines:': {
    fleet: async () => (await import('./fleet.ts')).fleetCommand(),
    merge: async () => (await import('./merge.ts')).mergeCommand(),
  },
}

/** The other commands, and `explore report`, only read and write files. */
const needLinux = ['run', 'lab', 'doctor', 'engine', 'target', 'stop', 'heal', 'test-checks', 'explore', 'fleet']

/** Builds the program with only the command `asked`, or with all commands if there is no such command. */
export async function buildProgram(asked?: string): Promise<Command> {
  const program = new Command('haywire')
    .description(
      'Haywire tests high-availability clusters. ' +
        'It powers nodes off, partitions the network and stops services, then checks that the cluster fails over ' +
        'without split brain or data loss.\n\nA twin is a test cluster that Haywire starts in containers.',
    )
    .addHelpText(
      'after',
      examples('run any/loss-of-the-holder --target keepalived', 'target new', 'run --target my-cluster.yaml --plan'),
    )
    .addHelpText(
      'after',
      '\nExit codes:\n  0    pass\n  1    a check failed\n  2    usage error\n  3    the machine or cluster is not ' +
        'ready\n  4    inconclusive\n  5    some faults could not be healed\n  130  interrupted, and all faults ' +
        'healed',
    )
    .version(haywireVersion(), '-V, --version')
    .showHelpAfterError('(run with --help for usage)')
    .commandsGroup('Help:')
    .helpCommand(true)
    // Otherwise `explore` would take the --json that is meant for `explore report`.
    .enablePositionalOptions(asked === 'explore')
  for (const command of await loadCommands(asked)) program.addCommand(command)
  for (const command of program.commands.filter(command => needLinux.includes(command.name())))
    command.hook('preAction', (_, action) => {
      const why = action.name() === 'report' ? undefined : whyNotLinux()
      if (why !== undefined) throw new ExitError(exitCodes.unfit, `\`${command.name()}\` ${why}`)
    })
  const withItsOwn = (command: Command): Command[] => [command, ...command.commands.flatMap(withItsOwn)]
  for (const command of withItsOwn(program)) acceptOldFlags(command.exitOverride())
  return program
}

/** Loads only the named command, because scripts call `haywire parse` thousands of times. Help needs all of them. */
function loadCommands(asked: string | undefined): Promise<Command[]> {
  const all = Object.entries(groups).flatMap(([heading, commands]) =>
    Object.entries(commands).map(([name, load]) => ({ heading, name, load })),
  )
  const named = all.filter(({ name }) => name === asked)
  return Promise.all(
    (named.length > 0 ? named : all).map(async ({ heading, load }) => (await load()).helpGroup(heading)),
  )
}
