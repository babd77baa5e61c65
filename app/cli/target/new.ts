// `haywire target new`: asks questions, inspects the cluster, and writes a target file that contains no secrets.
import { existsSync } from 'node:fs'
import { basename, extname } from 'node:path'
import { Command } from 'commander'
import { stringify } from 'yaml'
import { ExitError, exitCodes } from '../../exit.ts'
import { readTargetText } from '../../targets/target-file.ts'
import { systems } from '../../../harness/systems/index.ts'
import type { System } from '../../../harness/systems/contract/system.ts'
import { collect } from '../options.ts'
import { Answers } from './answers.ts'
import { askAt, type Asker } from './ask.ts'
import { newFromCompose } from './from-compose.ts'
import { newFromKubernetes, type KubernetesOptions } from './from-kubernetes.ts'
import { meetInventory, type InventoryOptions } from './inventory.ts'
import { meetNodes, type NodeOptions } from './nodes.ts'
import { askOutageLimit } from './outage-limit.ts'
import { askPower } from './power.ts'
import { inheritPreset, offerPresetOverSsh, softwareKeys } from './preset.ts'
import { askWorkload } from './workload.ts'
import { findRoot } from './root.ts'
import { chooseTopics } from './topics.ts'
import { tryOut } from './try-out.ts'
import { writeTested } from './write-tested.ts'
import { displayId, displayIds, storedId } from '../../../harness/history/stored-ids.ts'

interface NewOptions extends NodeOptions, InventoryOptions, KubernetesOptions {
  system?: string
  name?: string
  compose?: string
  set: string[]
  workload?: boolean
  yes?: boolean
  overwrite?: boolean
}

export function newCommand(): Command {
  return new Command('new')
    .description('write a target file for an existing cluster, by asking questions and inspecting the cluster')
    .argument('[file]', 'the file to write (default: NAME.yaml)')
    .option('--system <system>', displayIds('system', Object.keys(systems)).join(', '))
    .option('--name <name>', 'the name of the cluster, as `run --yes` takes it')
    .option(
      '--node <name=address>',
      'a node (repeatable); full form: NAME=ADDRESS:PORT,NETWORK=ADDRESS,role=witness,site=SITE',
      collect,
      [],
    )
    .option('--compose <file>', 'the nodes are services of this compose file; --node SERVICE chooses them')
    .option('--context <name>', 'the nodes are pods, in this context of your kubeconfig')
    .option('--namespace <name>', 'the namespace of those pods')
    .option('--selector <labels>', 'the labels of those pods: app=db')
    .option('--inventory <path>', 'take the nodes and their logins from an Ansible inventory')
    .option('--group <name>', 'take only this group of the inventory')
    .option('--user <user>', 'the SSH user')
    .option('--login <how>', 'the SSH login: env:VARIABLE with a password, the path of a private key, or agent')
    .option('--root <how>', 'the root login: as for --login, or sudo, or none')
    .option('--console <command>', 'the command that enters the console from the login shell')
    .option('--host-key <name=key>', "a node's host key, as in known_hosts (repeatable)", collect, [])
    .option('--set <key=value>', 'any other key of the file (repeatable): --set power.driver=ipmi', collect, [])
    .option('--workload', 'let Haywire write test data during each scenario, and delete it afterwards')
    .option('--yes', 'do not prompt: use the defaults, and the host keys from --host-key')
    .option('--overwrite', 'replace the file if it exists')
    .addHelpText(
      'after',
      `\nKeys of each system for --set:\n${ownKeys()}\nSee docs/reference/target-file.md for all keys.`,
    )
    .action(async (file: string | undefined, options: NewOptions) => {
      using asker = process.stdin.isTTY && !options.yes ? askAt(process.stdin, process.stderr) : undefined
      await newTarget(file, options, asker, line => void process.stderr.write(`${line}\n`))
    })
}

function ownKeys(): string {
  return Object.values(systems)
    .map(({ name, setup }) => `  ${name}: ${setup.asks.map(({ key }) => key).join(', ')}`)
    .join('\n')
}

/** Throws ExitError 2 if a flag is missing and prompts are off, or 3 if the cluster is unreachable or fails a test. */
export async function newTarget(
  file: string | undefined,
  options: NewOptions,
  asker: Asker | undefined,
  say: (line: string) => void,
): Promise<void> {
  const answers = new Answers(options.set, asker)
  const { inventory } = options
  const ofNodes = options.node.length + options.hostKey.length > 0 || (options.login ?? options.console) !== undefined
  if (inventory === undefined ? options.group !== undefined : ofNodes)
    throw new ExitError(
      exitCodes.usage,
      '--group needs --inventory, which replaces --node, --host-key, --login and --console',
    )
  const isOfPods = (options.context ?? options.namespace ?? options.selector ?? answers.get('kubernetes')) !== undefined
  if (isOfPods && (ofNodes || (inventory ?? options.compose) !== undefined))
    throw new ExitError(exitCodes.usage, '--selector chooses the nodes, so leave out the other flags for nodes')
  await inheritPreset(answers)
  const isGeneric = isOfPods || (inventory ?? options.compose) !== undefined
  const implied = (answers.inherited.system as string | undefined) ?? (isGeneric ? 'generic' : undefined)
  const system = await askSystem(answers, options.system ?? implied)
  const systemId = displayId('system', system.name)
  const usual = file === undefined ? `my-${systemId}` : basename(file, extname(file))
  const name = options.name ?? (await answers.text('Cluster name (you confirm each run with it)', '--name', usual))
  const path = file ?? `${name}.yaml`
  await requireRoom(path, options, asker)
  if (isOfPods) {
    if (systemId !== 'generic') throw new ExitError(exitCodes.usage, '--context needs --system generic')
    return newFromKubernetes({ ...options, name, path }, answers, say)
  }
  if (options.compose !== undefined) {
    if (systemId !== 'generic') throw new ExitError(exitCodes.usage, '--compose needs --system generic')
    return newFromCompose(
      { file: options.compose, services: options.node, name, path, workload: options.workload },
      answers,
      say,
    )
  }
  for (const [key, value] of Object.entries({ name, system: systemId, blastRadius: 'single-node' }))
    if (answers.get(key) === undefined) answers.set(key, value)
  const askOwn = async (
    told: Record<string, string> = {},
    askTopics?: (before: string) => Promise<void>,
  ): Promise<void> => {
    for (const question of system.setup.asks) {
      await askTopics?.(question.key)
      if (question.after !== undefined && answers.get(question.after) === undefined) continue
      await answers.ask(question, told[question.key])
      await tryOut(question, answers, say)
    }
  }
  // Without prompts, report all missing flags at once.
  if (!asker) await askOwn()
  if (inventory !== undefined) await meetInventory(inventory, answers, options, say)
  const told = inventory === undefined ? await meetNodes(system, answers, options, say) : {}
  if (systemId === 'generic') await offerPresetOverSsh(answers, say)
  const askTopics = await chooseTopics(system.setup, answers, say)
  if (asker) await askOwn(told, askTopics)
  if (inventory === undefined) await findRoot(answers, options.root, say)
  await askPower(answers)
  await askOutageLimit(answers, system.setup, say)
  const { thing = 'thing' } = system.allWrites[0] ?? {}
  await askWorkload(answers, { allowed: options.workload, thing })
  await askTopics()
  answers.requireAll()

  const { nodes, system: _system, extends: _preset, ...rest } = answers.content
  const content = { name, ...softwareKeys(answers, systemId, path), blastRadius: 'single-node', nodes, ...rest }
  const yaml = stringify(content, { lineWidth: 0 })
  const variables = new Set([...answers.variables, ...yaml.matchAll(/: env:(\w+)$/gm).map(([, name]) => name)])
  const secrets = variables.size === 0 ? '' : ` Set these environment variables: ${[...variables].join(' ')}`
  const text = `# Each key is explained in docs/reference/target-file.md.${secrets}\n${yaml}`
  const target = readTargetText(Buffer.from(text), path)
  say('\nTesting the new target file:')
  const notes = [...answers.variables].map(variable => `set      export ${variable}=…`)
  await writeTested(target, { path, text, notes }, say, asker)
}

async function askSystem(answers: Answers, asked: string | undefined): Promise<System> {
  const names = displayIds('system', Object.keys(systems))
  const name = asked ?? (await answers.text(`System (${names.join(', ')})`, `--system ${names.join('|')}`))
  if (answers.missing.length > 0) answers.missing.push('--node NAME=ADDRESS, for each node')
  answers.requireAll()
  const system = systems[storedId('system', name.toLowerCase())]
  if (system) return system
  throw new ExitError(exitCodes.usage, `unknown system ${JSON.stringify(name)}; valid systems: ${names.join(', ')}`)
}

/** An existing file is only replaced with permission. */
async function requireRoom(path: string, { overwrite }: NewOptions, asker: Asker | undefined): Promise<void> {
  if (overwrite || !existsSync(path) || (await asker?.confirm(`${path} already exists. Overwrite it?`))) return
  throw new ExitError(exitCodes.usage, `${path} already exists: choose another file, or pass --overwrite`)
}
