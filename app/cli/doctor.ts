// `haywire doctor`: checks this machine's prerequisites, and prints the command that fixes each missing one.
import { Command } from 'commander'
import { ExitError, exitCodes } from '../exit.ts'
import { examineAndFix } from './doctor/fix.ts'
import { needsOfTargets, needsWithoutContainers } from './doctor/for-targets.ts'
import { describeExamined, examine, fixCommand, hostFitnessOf, type Examined } from './doctor/need.ts'
import { browserNeed, needs, nodeNeed } from './doctor/needs.ts'
import { thisHost, type Host } from './doctor/packages.ts'
import { withVmNeeds } from './doctor/vm.ts'
import { collect } from './options.ts'
import { archiveRoot } from '../../harness/host/installation.ts'
import { inArchive } from './doctor/archive.ts'

export function doctorCommand(): Command {
  return new Command('doctor')
    .option('--target <target>', 'check only what this cluster needs, named as for `run` (repeatable)', collect, [])
    .option('--fix', 'install missing packages; each is named before it is installed')
    .option('--vm', 'also require what a lab of virtual machines needs')
    .option('--json', 'print the result as JSON')
    .action(doctor)
}

async function doctor({
  target: targets,
  fix = false,
  vm = false,
  json = false,
}: {
  target: string[]
  fix?: boolean
  vm?: boolean
  json?: boolean
}): Promise<void> {
  const host = thisHost()
  const print = (line: string): void => void (json ? process.stderr : process.stdout).write(`${line}\n`)
  const all: Examined[] = []
  const archive = archiveRoot()
  const general = vm ? withVmNeeds(needs) : archive ? needsWithoutContainers : needs
  const chosen = targets.length > 0 ? needsOfTargets(targets, { vm }) : general
  // In order: fixing one prerequisite can change the result of the next.
  for (const need of archive ? inArchive(archive, chosen) : chosen) {
    // Without a target, Chromium is optional. It is still installed, because the default twin needs it.
    const wanted = need.without === undefined || need === browserNeed
    const examined = await (fix && wanted ? examineAndFix(need, print) : examine(need))
    print(describeExamined(examined, host))
    all.push(examined)
  }
  const verdict = hostFitnessOf(all)
  if (json)
    process.stdout.write(
      `${JSON.stringify({ ...verdict, needs: all.map(entry => forMachines(entry, host)) }, null, 2)}\n`,
    )
  const again = ['npx haywire doctor', ...targets.map(name => `--target ${name}`), ...(vm ? ['--vm'] : []), '--fix']
  if (!verdict.fit)
    throw new ExitError(
      exitCodes.unfit,
      'this machine is not ready; missing: ' +
        `${verdict.missing.join(', ')}.${fix || archive ? '' : ` Run: ${again.join(' ')}`}` +
        (targets.length > 0 || archive
          ? ''
          : '\nA cluster that is reached by SSH needs no containers: add --target FILE.'),
    )
  print(verdict.lacking.length > 0 ? `ready; optional and missing: ${verdict.lacking.join(', ')}` : 'ready')
}

function forMachines({ name, without, finding }: Examined, host: Host): Record<string, unknown> {
  return {
    // Programs find an entry by its name, so Node's keeps the one that it was released with.
    name: name === nodeNeed.name ? 'Node 24' : name,
    state: finding.state,
    what: finding.what,
    optional: without !== undefined,
    ...(without === undefined ? {} : { without }),
    ...(finding.state === 'missing' ? { mend: fixCommand(finding.fix, host) } : {}),
  }
}
