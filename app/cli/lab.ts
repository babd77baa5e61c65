// `haywire lab`: manages twins that keep running, for manual use or as practice for a real cluster.
import { existsSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { Argument, Command } from 'commander'
import { asAppliance } from '../../containers/twin-up.ts'
import { readSecret } from '../../harness/access/secrets.ts'
import { milliseconds } from '../../harness/time/duration.ts'
import { systemOf } from '../../harness/systems/index.ts'
import { checkDefects, checkNames, readDefect } from '../catalogue/defect.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { collect } from './options.ts'
import { listenForInterrupts } from '../run/interrupts.ts'
import { closeJournals, requireEnded, runsOnLab } from '../targets/lab-runs.ts'
import { requireFree } from '../targets/lock.ts'
import { targetFileText } from '../targets/target-file.ts'
import { knownTwin, labsUp, labDir, powerOf, removeLab, startable } from '../targets/twins.ts'
import { haywireCommand } from '../../harness/host/installation.ts'

const say = (text: string): void => void process.stderr.write(`${text}\n`)

export function labCommand(): Command {
  return new Command('lab')
    .addCommand(
      new Command('up')
        .description('start a twin, print its addresses, URLs and credentials, and write a target file for it')
        .argument('<twin>', `${startable.join(', ')}, or your own cluster folder`)
        .option('--name <name>', "name of the lab (default: the twin's name)")
        .option('--vm', 'boot the nodes of a cluster folder as virtual machines, each with its own kernel')
        .option('--defect <dir>', 'plant this defect first (repeatable)', collect, [])
        .option('--variant <name>', 'variant of the twin: addresses, version, number of nodes (default: the first)')
        .option(
          '--as-appliance',
          'allow only administrator access, without a root login; write the target file with `haywire target new`',
        )
        .option('--power <driver>', "power driver to put in the target file (default: the twin's BMCs, if it has any)")
        .option('--out <file>', 'where to write the target file (default: ./target-NAME.yaml)')
        .option('--json', 'print the result as JSON')
        .action(up),
    )
    .addCommand(
      new Command('down')
        .description('remove a lab with its containers, virtual machines, networks and keys')
        .argument('<name>', 'lab name, as shown by `lab status`')
        .action(down),
    )
    .addCommand(
      new Command('power')
        .description('power a node on or off, or print its power state')
        .argument('<name>', 'lab name')
        .argument('<node>', 'node name')
        .addArgument(new Argument('[to]', 'new power state').choices(['on', 'off']))
        .action(power),
    )
    .addCommand(
      new Command('status')
        .description('list the running labs')
        .argument('[name]', 'show only this lab')
        .option('--json', 'print the result as JSON')
        .action(status),
    )
}

async function up(
  name: string,
  options: {
    name?: string
    vm?: boolean
    defect: string[]
    variant?: string
    asAppliance?: boolean
    power?: string
    out?: string
    json?: boolean
  },
): Promise<void> {
  const twin = knownTwin(name, { asVms: options.vm })
  const lab = options.name ?? twin.name
  if (!/^[a-z0-9][a-z0-9-]{0,40}$/.test(lab))
    throw new ExitError(
      exitCodes.usage,
      `invalid lab name ${JSON.stringify(lab)}: use only lowercase letters, digits and dashes`,
    )
  if (existsSync(labDir(lab)))
    throw new ExitError(
      exitCodes.usage,
      `lab ${lab} already exists. Remove it with \`haywire lab down ${lab}\`, or choose another --name.`,
    )
  if (options.asAppliance && twin.described().nodes.some(({ ssh }) => ssh?.user === 'root'))
    throw new ExitError(exitCodes.usage, `--as-appliance does not work with ${name}: its administrator is root`)
  const { power = twin.powers[0] ?? 'engine' } = options
  if (!twin.powers.includes(power))
    throw new ExitError(
      exitCodes.usage,
      `${name} does not support the power driver ${JSON.stringify(power)}. Choose one of: ${twin.powers.join(', ')}`,
    )
  const defects = options.defect.map(readDefect)
  checkDefects(defects, twin.described(options.variant))
  await checkNames(defects)
  const interrupts = listenForInterrupts()
  try {
    const { target } = await twin.up({
      defects,
      say,
      signal: interrupts.interrupted,
      name: lab,
      keep: true,
      demonstration: options.variant,
      wanted: options.asAppliance ? [asAppliance] : [...twin.extras, power],
    })
    // The target file describes the lab as a real cluster, so runs against it need --yes.
    const password = readSecret(`file:${join(labDir(lab), 'password')}`)
    if (options.asAppliance) {
      process.stdout.write(
        `${applianceText(lab, twin.describe(target, { key: join(labDir(lab), 'id'), password, root: false }))}\n`,
      )
      return
    }
    const file = resolve(options.out ?? `target-${lab}.yaml`)
    const bounds = { outageMs: milliseconds(systemOf(target).setup.usualOutage), ...target.bounds }
    const asReal = { ...target, twin: false, mayLose: 'the service' as const, bounds }
    writeFileSync(file, targetFileText(asReal), { mode: 0o600 })
    if (options.json)
      process.stdout.write(`${JSON.stringify({ name: lab, targetFile: file, target: asReal, password }, null, 2)}\n`)
    else
      process.stdout.write(
        `${[
          ...twin.describe(target, { key: join(labDir(lab), 'id'), password, root: true }),
          `target   ${file}`,
          `run      ${haywireCommand()} run --target ${file} --yes ${lab}`,
          `remove   ${haywireCommand()} lab down ${lab}`,
        ].join('\n')}\n`,
      )
  } finally {
    interrupts.stop()
  }
}

/** What an appliance's administrator would be given: addresses, logins and power control. */
function applianceText(lab: string, lines: string[]): string {
  return [
    ...lines,
    `CA       ${join(labDir(lab), 'ca.crt')}`,
    `power    ${haywireCommand()} lab power ${lab} NODE [on|off]`,
    `remove   ${haywireCommand()} lab down ${lab}`,
  ].join('\n')
}

async function power(name: string, node: string, to: 'on' | 'off' | undefined): Promise<void> {
  const machine = await powerOf(name, node)
  const interrupts = listenForInterrupts()
  try {
    if (to === undefined) process.stdout.write(`${await machine.status(interrupts.interrupted)}\n`)
    else await machine[to](interrupts.interrupted)
  } finally {
    interrupts.stop()
  }
}

async function down(name: string): Promise<void> {
  const runs = runsOnLab(name)
  requireEnded(runs, name)
  // A run locks the lab before it is registered.
  requireFree(name)
  const removed = await removeLab(name, { asked: true, say })
  if (removed.length === 0)
    throw new ExitError(exitCodes.usage, `unknown lab ${name}. Run \`haywire lab status\` to list the labs.`)
  await closeJournals(runs, say)
  process.stdout.write(`removed: ${removed.join(', ')}\n`)
}

async function status(name: string | undefined, { json }: { json?: boolean }): Promise<void> {
  const labs = (await labsUp()).filter(lab => name === undefined || lab.name === name)
  if (name !== undefined && labs.length === 0) throw new ExitError(exitCodes.usage, `unknown lab ${name}`)
  if (json) {
    process.stdout.write(`${JSON.stringify({ labs }, null, 2)}\n`)
    return
  }
  if (labs.length === 0) process.stdout.write('no lab is running\n')
  for (const lab of labs) {
    const states = lab.containers.map(({ name, running }) => `${name} ${running ? 'running' : 'stopped'}`)
    const target = join(process.cwd(), `target-${lab.name}.yaml`)
    process.stdout.write(`${lab.name}: ${states.join(', ')}${existsSync(target) ? `; ${target}` : ''}\n`)
  }
}
