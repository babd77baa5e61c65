// `haywire target new --inventory`: takes the nodes from an Ansible inventory, with their addresses and root shells.
import { ExitError, exitCodes } from '../../exit.ts'
import { explainError } from '../../targets/inspect.ts'
import { readInventory, type InventoryHost } from '../../targets/inventory.ts'
import { withNodesLocated } from '../../targets/reachable.ts'
import { readTargetContent } from '../../targets/target-file.ts'
import { AccessError } from '../../../harness/access.ts'
import { accessTo } from '../../../harness/systems/index.ts'
import type { Target } from '../../../harness/target/target.ts'
import type { Answers } from './answers.ts'
import { detectCapabilities } from './root.ts'

export interface InventoryOptions {
  inventory?: string
  group?: string
  user?: string
  root?: string
}

type Say = (line: string) => void
type WrittenNode = { name: string; ssh: unknown; addresses?: object; root?: unknown }

/** Adds the nodes to the answers. Throws ExitError 2 for an unusable inventory, or 3 if a node is unreachable. */
export async function meetInventory(
  path: string,
  answers: Answers,
  { group, user, root }: InventoryOptions,
  say: Say,
): Promise<void> {
  if (answers.get('system') !== 'generic' || ![undefined, 'sudo', 'none'].includes(root))
    throw new ExitError(exitCodes.usage, '--inventory needs `--system generic`, and --root can only be sudo or none')
  const hosts = await readInventory(path, group)
  for (const ignored of new Set(hosts.flatMap(host => host.ignored || [])))
    say(`These SSH options of the inventory are not used; put what you need in ~/.ssh/config: ${ignored}`)
  const password = hosts.some(({ passwords }) => passwords.login) && (await answers.secret('SSH password', 'password'))
  const sudoPassword = (): Promise<string> => answers.secret('Password for sudo', 'sudo_password')
  const needsPassword = root !== 'none' && hosts.some(({ passwords }) => passwords.sudo)
  const bySudo = needsPassword ? { sudoPassword: await sudoPassword() } : 'sudo'
  answers.requireAll()

  const logins = hosts.map(host => ({ name: host.name, ssh: loginOf(host, { user, password }) }))
  const { nodes: found } = await located(targetOf(logins, path))
  const nodes = logins.map((node, index) => ({ ...node, addresses: found[index]?.addresses ?? {} }))
  for (const { name, addresses } of found) say(`${name}: login works, address ${addresses.public}`)
  answers.set('nodes', nodes)
  if (root === 'none') return

  const tryRoot = async (way: unknown): Promise<unknown> => {
    const withRoot = nodes.map((node, index) => (found[index]?.root ? node : { ...node, root: structuredClone(way) }))
    try {
      await detectCapabilities(answers, targetOf(withRoot, path).nodes, say)
      answers.set('nodes', withRoot)
      return undefined
    } catch (error) {
      say(explainError(error))
      return error
    }
  }
  let failure = await tryRoot(bySudo)
  if (failure && (await answers.asker?.confirm('Does sudo need a password?')))
    failure = await tryRoot({ sudoPassword: await sudoPassword() })
  if (failure && root === 'sudo') throw new ExitError(exitCodes.unfit, 'sudo gives no root shell', { cause: failure })
  if (failure) say('No root shell was found. Scenarios that need one will be skipped.')
}

function loginOf(
  { ssh, passwords }: InventoryHost,
  { user, password }: { user: string | undefined; password: string | false },
): unknown {
  const { host, ...keys } = { ...(user && { user }), ...ssh, ...(passwords.login && { password }) }
  return Object.keys(keys).length === 0 ? host : { host, ...keys }
}

/** A target with only these nodes. Its endpoint is never probed. */
function targetOf(nodes: WrittenNode[], path: string): Target {
  const read = readTargetContent({ name: 'new', system: 'generic', nodes, endpoints: { none: 'tcp://NODE:1' } })
  if ('value' in read) return read.value
  const named = read.mistakes.replaceAll(/line \d+: (?:nodes\.(\d+)\.?)?/g, (_, index?: string) =>
    index === undefined ? '' : `${JSON.stringify(nodes[Number(index)]?.name)}: `,
  )
  throw new ExitError(exitCodes.usage, `the hosts of ${path} cannot be used as nodes:\n${named}`)
}

async function located(target: Target): Promise<Target> {
  const access = accessTo(target)
  try {
    return await withNodesLocated(access, new AbortController().signal)
  } catch (error) {
    throw error instanceof AccessError ? new ExitError(exitCodes.unfit, explainError(error), { cause: error }) : error
  } finally {
    await access.close()
  }
}
