// `haywire doctor`: checks this machine's prerequisites, and prints the command that fixes each missing one.
import { Command } from 'commander'
import { findProgram } from '../../harness/host/programs.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { examineAndFix } from './doctor/fix.ts'
import { describeExamined, examine, fixCommand, hostFitnessOf, type Examined } from './doctor/need.ts'
import { browserNeed, needs } from './doctor/needs.ts'
import { withVmNeeds } from './doctor/vm.ts'

export function doctorCommand(): Command {
  return new Command('doctor')
    .option('--fix', 'install missing required packages; each is named before it is installed')
    .option('--vm', 'also require what a lab of virtual machines needs')
    .option('--json', 'print the result as JSON')
    .action(doctor)
}

async function doctor({
  fix = false,
  vm = false,
  json = false,
}: {
  fix?: boolean
  vm?: boolean
  json?: boolean
}): Promise<void> {
  const host = { root: process.getuid?.() === 0, apt: findProgram('apt-get') !== undefined }
  const print = (line: string): void => void (json ? process.stderr : process.stdout).write(`${line}\n`)
  const all: Examined[] = []
  // In order: fixing one prerequisite can change the result of the next.
  for (const need of vm ? withVmNeeds(needs) : needs) {
    const examined = await (fix && (need.without === undefined || need === browserNeed)
      ? examineAndFix(need, print)
      : examine(need))
    print(describeExamined(examined, host))
    all.push(examined)
  }
  const verdict = hostFitnessOf(all)
  if (json)
    process.stdout.write(
      `${JSON.stringify({ ...verdict, needs: all.map(entry => forMachines(entry, host)) }, null, 2)}\n`,
    )
  if (!verdict.fit)
    throw new ExitError(
      exitCodes.unfit,
      'this machine is not ready; missing: ' +
        `${verdict.missing.join(', ')}.${fix ? '' : ` Run: npx haywire doctor${vm ? ' --vm' : ''} --fix`}`,
    )
  print(verdict.lacking.length > 0 ? `ready; optional and missing: ${verdict.lacking.join(', ')}` : 'ready')
}

function forMachines(
  { name, without, finding }: Examined,
  host: { root: boolean; apt: boolean },
): Record<string, unknown> {
  return {
    name,
    state: finding.state,
    what: finding.what,
    optional: without !== undefined,
    ...(without === undefined ? {} : { without }),
    ...(finding.state === 'missing' ? { mend: fixCommand(finding.fix, host) } : {}),
  }
}
