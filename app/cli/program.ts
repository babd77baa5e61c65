// Assembles the `haywire` program from its commands, each of which has its own file.
import { Command } from 'commander'
import { whyNotLinux } from '../../harness/host/linux.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { haywireVersion } from '../project.ts'
import { examples } from './help.ts'
import { acceptOldFlags } from './old-names.ts'

interface Entry {
  /** its line in `haywire --help`; also its description, unless the command has a longer one */
  summary: string
  load: () => Promise<Command>
}

/** The commands by their heading in `--help`, in the order shown. */
const groups: Record<string, Record<string, Entry>> = {
  'Run tests:': {
    run: {
      summary: 'run scenarios against a real cluster or a twin',
      load: async () =>
        (await import('./run.ts'))
          .runCommand()
          .addHelpText(
            'after',
            examples(
              'run any/primary-power-loss --target keepalived --dashboard',
              'run any/primary-power-loss --target my-cluster.yaml --plan',
              'run --target my-cluster.yaml --yes my-cluster',
            ),
          ),
    },
    try: {
      summary: "try one check, or a plan's checks, and show what Haywire reads",
      load: async () => (await import('./try.ts')).tryCommand(),
    },
    import: {
      summary: 'write a test plan from the cases in an Excel, Word or CSV file',
      load: async () => (await import('./import.ts')).importCommand(),
    },
    container: {
      summary: 'run a command in a container: for remote engines, CI and macOS',
      load: async () =>
        (await import('./container.ts'))
          .containerCommand()
          .addHelpText(
            'after',
            examples(
              'container run any/primary-power-loss --target keepalived',
              'container --copy ~/.ssh target check my-cluster.yaml',
            ),
          ),
    },
    list: {
      summary: 'list the scenarios, faults, checks and tolerances',
      load: async () => (await import('./list.ts')).listCommand(),
    },
    explore: {
      summary: 'try random fault sequences, and save the shortest that fails',
      load: async () =>
        (await import('./explore.ts'))
          .exploreCommand()
          .enablePositionalOptions()
          .addCommand((await import('./explore/report.ts')).exploreReportCommand())
          .addHelpText(
            'after',
            examples('explore keepalived --for 30min --out runs/night', 'explore report runs/night'),
          ),
    },
    'test-checks': {
      summary: 'test the checks themselves, by planting known defects in a twin',
      load: async () => (await import('./test-checks.ts')).testChecksCommand(),
    },
  },
  'Set up clusters and this machine:': {
    target: {
      summary: 'create, check or show the target file that describes your cluster',
      load: async () => (await import('./target.ts')).targetCommand(),
    },
    lab: {
      summary: 'start and manage twins that keep running',
      load: async () => (await import('./lab.ts')).labCommand(),
    },
    doctor: {
      summary: 'check that this machine has everything Haywire needs',
      load: async () => (await import('./doctor.ts')).doctorCommand(),
    },
    engine: {
      summary: 'manage the container engine that runs twins',
      load: async () => (await import('./engine.ts')).engineCommand(),
    },
  },
  'Stop and clean up:': {
    stop: {
      summary: 'emergency stop: stop and heal all your runs, and block new ones',
      load: async () => (await import('./stop.ts')).stopCommand(),
    },
    resume: {
      summary: 'allow new runs again after `haywire stop`',
      load: async () => (await import('./resume.ts')).resumeCommand(),
    },
    heal: {
      summary: 'undo the faults that crashed runs left behind',
      load: async () => (await import('./heal.ts')).healCommand(),
    },
  },
  'Work with results:': {
    report: {
      summary: "regenerate a run's HTML, JUnit and Allure reports, or compare runs",
      load: async () => (await import('./report.ts')).reportCommand(),
    },
    dashboard: {
      summary: 'replay a run on the dashboard, or follow one that is still running',
      load: async () => (await import('./dashboard.ts')).dashboardCommand(),
    },
    judge: {
      summary: 'run the checks again on a recorded run, without a cluster',
      load: async () => (await import('./judge.ts')).judgeCommand(),
    },
    'acceptance-report': {
      summary: 'write an acceptance report (PDF and Word) for a customer to sign',
      load: async () => (await import('./acceptance-report.ts')).acceptanceReportCommand(),
    },
    verify: {
      summary: 'check that an acceptance report and its evidence are unchanged',
      load: async () => (await import('./verify.ts')).verifyCommand(),
    },
    parse: {
      summary: "convert a product's CLI output on stdin to JSON",
      load: async () => (await import('./parse.ts')).parseCommand(),
    },
  },
  'Use several machines:': {
    fleet: {
      summary: 'distribute runs over several machines through a job queue',
      load: async () => (await import('./fleet.ts')).fleetCommand(),
    },
    merge: {
      summary: 'combine the shards of `run --shard` into one verdict and one report',
      load: async () => (await import('./merge.ts')).mergeCommand(),
    },
  },
}

const entries = Object.entries(groups).flatMap(([heading, commands]) =>
  Object.entries(commands).map(([name, entry]) => ({ heading, name, ...entry })),
)

/** The other commands, and `explore report`, only read and write files. */
const needLinux = ['run', 'try', 'lab', 'doctor', 'engine', 'target', 'stop', 'heal', 'test-checks', 'explore', 'fleet']

/**
 * Builds the program. With `args`, it loads only the command that they name and merely lists the others, because
 * loading them all takes ten times as long as starting Node.
 */
export async function buildProgram(args?: readonly string[]): Promise<Command> {
  const asked = args?.find(word => entries.some(({ name }) => name === word))
  const program = new Command('haywire')
    .description(
      'Haywire tests high-availability clusters. ' +
        'It powers nodes off, partitions the network and stops services, then checks that the cluster fails over ' +
        'without split brain or data loss.\n\nA twin is a test cluster that Haywire starts in containers.',
    )
    .addHelpText(
      'after',
      examples('run any/primary-power-loss --target keepalived', 'target new', 'run --target my-cluster.yaml --plan'),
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
    .configureHelp({ subcommandTerm: command => command.name() })
    // Otherwise `explore` would take the --json that is meant for `explore report`, and `container` the options of
    // its command.
    .enablePositionalOptions(asked === 'explore' || asked === 'container')
  for (const { heading, name, summary, load } of entries) {
    const command = args === undefined || name === asked ? await load() : new Command(name)
    program.addCommand(
      command
        .summary(summary)
        .description(command.description() || summary)
        .helpGroup(heading),
    )
    if (name === asked && name === 'container') command.passThroughOptions()
  }
  for (const command of program.commands.filter(command => needLinux.includes(command.name())))
    command.hook('preAction', (_, action) => {
      const why = action.name() === 'report' ? undefined : whyNotLinux()
      if (why !== undefined) throw new ExitError(exitCodes.unfit, `\`${command.name()}\` ${why}`)
    })
  const withItsOwn = (command: Command): Command[] => [command, ...command.commands.flatMap(withItsOwn)]
  for (const command of withItsOwn(program)) acceptOldFlags(command.exitOverride())
  return program
}
