// Runs a user's command for a node: on the node itself (as root if possible), or on the test host.
import { AccessError, quote, type Access, type Shell } from './access.ts'
import { runHere, sayEnded } from './host/commands.ts'
import {
  addressOf,
  dataNodesOf,
  deviceOf,
  hasShell,
  machinesOf,
  noAddress,
  type OwnCommand,
  type SecretRef,
  type Target,
  type TargetNode,
} from './target/target.ts'
import { asAction, withActionTimeout } from './running-actions.ts'
import type { Purpose } from './source-result.ts'
import { readSecret } from './host/read-secret.ts'
import { withSecretRead } from './host/kubernetes-secrets.ts'
import { withoutSecrets } from './text/secrets-in-text.ts'
import { failedLineIn } from './text/failed-line.ts'
import { stoppingAtFailure } from './text/strict-script.ts'
import { whyFailed } from './text/gist.ts'
import { noAnswerIn } from './text/no-answer.ts'

export const addressVariable = /\bHAYWIRE_(?:\w*ADDRESS|ADDRESSES|ENDPOINTS|SERVERS|WITNESSES)\b/

/** Long enough to stop a database gracefully, or to start one that has to recover. */
export const actionLimitMs = 180_000

interface RunOptions extends Pick<Purpose, 'lease'> {
  access: Access
  signal: AbortSignal
  limitMs?: number
  /** it goes on at its timeout, because ending it halfway could damage the node */
  mustFinish?: true
}

/**
 * Returns the end of the command's output, or rejects with it unless the command exits 0. It does not wait for
 * background processes. `called` is the command's key in the target file.
 */
export async function runFor(
  node: string,
  called: string,
  command: OwnCommand,
  { access, signal, limitMs = actionLimitMs, lease, mustFinish }: RunOptions,
): Promise<string> {
  const known = nodeOf(access.target, node)
  if (typeof command !== 'string') {
    const { here, folder } = command
    const ended = await runHere(stoppingAtFailure(here, { namesLine: true }), {
      env: known ? forTestHost(introduction(known), { nodes: [known] }) : {},
      folder,
      limitMs,
      signal,
    })
    if (ended.code === 0) return unlessDeclined(`\`${called}\` for ${node}`, ended.stdout)
    const { rest, where } = failedLineIn(ended.printed)
    throw new Error(`\`${called}\` for ${node}${where}: ${withoutSecrets(sayEnded({ ...ended, printed: rest }))}`)
  }
  const script = stoppingAtFailure(command, { namesLine: true })
  const limited = mustFinish ? `sh -c ${quote(script)}` : withActionTimeout(script, Math.ceil(limitMs / 1000))
  const run = asAction(limited, lease)
  const { code, stdout, stderr } = await userShellOn(access, node).run(
    `said=$(mktemp -d); ${run} </dev/null >"$said/out" 2>"$said/errors"; code=$?
[ $code = 0 ] || tail -c 500 "$said/errors" >&2
tail -c 500 "$said/out"; rm -r "$said"; exit $code`,
    { signal, evidence: { name: called }, timeoutMs: limitMs },
  )
  if (code === 0) return unlessDeclined(`\`${called}\` on ${node}`, stdout)
  const { rest, where } = failedLineIn(stderr)
  const why = whyFailed(withoutSecrets(stdout), withoutSecrets(rest))
  throw new Error(`\`${called}\` on ${node} exited with ${code}${where}: ${why || withoutSecrets(command)}`)
}

/** Some CLIs exit 0 when they are busy. Only the last line counts, because a script may have tried again. */
function unlessDeclined(called: string, stdout: string): string {
  const declined = noAnswerIn(stdout.trim().split('\n').at(-1) ?? '')
  if (declined !== undefined) throw new Error(`${called} exited 0, but printed: ${withoutSecrets(declined)}`)
  return stdout.trim()
}

/** The node's root shell if it has one, otherwise its console. */
export function shellOn(access: Access, name: string): Shell {
  return nodeOf(access.target, name)?.root ? access.root(name) : access.console(name)
}

/** Whether it is a generic cluster's node that cannot run scripts. */
export function lacksShell(target: Target, name: string): boolean {
  const node = nodeOf(target, name)
  return target.system === 'described' && node !== undefined && !hasShell(node)
}

/** Whether it is a machine, not a container or a pod, on which `shellOn` runs scripts. */
export function hasMachineShell(target: Target, name: string): boolean {
  const node = target.nodes.find(one => one.name === name)
  if (!node || node.container || node.pod) return false
  return node.root !== undefined || (target.system === 'described' && hasShell(node))
}

/** Rejects unless such a node takes a login, or answers on the network if it has none. A console gets no input. */
export async function requireAnswer(access: Access, name: string, signal: AbortSignal): Promise<void> {
  const { ssh, unwrapped } = nodeOf(access.target, name) ?? {}
  if (ssh) await access.console(name).run(unwrapped ? 'exit' : '', { verbatim: true, signal, timeoutMs: 20_000 })
  else if ((await access.knock(name, { withinMs: 3000, signal })) === 'silent')
    throw new AccessError('unreachable', `${name} is silent on the port of the first URL with NODE, or else 443`)
}

/** Like `shellOn`, for a user's commands, which get HAYWIRE_NODE, HAYWIRE_ADDRESS and `onNodes.env`. */
export function userShellOn(access: Access, name: string): Pick<Shell, 'run'> {
  const { target } = access
  return {
    run: async (command, options) =>
      shellOn(access, name).run(`${introduced(nodeOf(target, name))}\n${command}`, {
        ...options,
        userEnv: userEnvOn(target, name),
      }),
  }
}

/** `onNodes.env`: each variable has a value, or refers to a secret. */
export type NodeEnv = Record<string, string | { secret: SecretRef }>

/** A node's own `onNodes` replaces single keys and variables of the target's. A proxy has only its own. */
export function onNodesOf<Commands extends { env?: NodeEnv }>(
  target: Pick<Target, 'nodes'> & { onNodes?: Commands },
  name: string | undefined,
): Partial<Commands> {
  const node = target.nodes.find(one => one.name === name)
  const own = (node?.onNodes ?? {}) as Partial<Commands>
  if (node?.role === 'proxy') return own
  return { ...target.onNodes, ...own, ...(own.env && { env: { ...target.onNodes?.env, ...own.env } }) }
}

/** `onNodes.env`, and the facts of the target that commands use. Throws an AccessError if a secret cannot be read. */
export function nodeEnvOf(
  target: Target & { onNodes?: { env?: NodeEnv }; checks?: object; promises?: string[] },
  node?: string,
): Record<string, string> {
  const { nodes, workload, checks, promises: guarantees } = target
  const onNodes = onNodesOf(target, node)
  const facts = {
    HAYWIRE_NODES: nodes.flatMap(({ name, role }) => (role === 'proxy' ? [] : name)).join(' '),
    ...(workload && { HAYWIRE_WORKLOAD: '1' }),
    ...(guarantees?.includes('two-way-replication') && { HAYWIRE_TWO_WAY: '1' }),
  }
  const used = Object.entries(facts).filter(([name]) => JSON.stringify([onNodes, checks]).includes(name))
  return { ...valuesOf(onNodes.env, target.kubernetes), ...Object.fromEntries(used) }
}

function valuesOf(env: NodeEnv = {}, kubernetes?: Target['kubernetes']): Record<string, string> {
  return Object.fromEntries(
    Object.entries(env).map(([name, value]) => [
      name,
      typeof value === 'string' ? withSecretRead(value, kubernetes) : readSecret(value.secret),
    ]),
  )
}

/** The secrets of `onNodes.env` are not sent to devices. */
export function userEnvOn(target: Target, name: string): Record<string, string> {
  return deviceOf(target, name) ? {} : nodeEnvOf(target, name)
}

/** A shell line that exports HAYWIRE_NODE and HAYWIRE_ADDRESS for a user's command. */
export function introduced(node: Pick<TargetNode, 'name' | 'addresses'> | undefined): string {
  if (!node) return ''
  const words = Object.entries(introduction(node)).map(([name, value]) => `${name}=${quote(value)}`)
  return `export ${words.join(' ')}`
}

/** The variables that tell a user's command which node it is for. */
export function introduction(node: Pick<TargetNode, 'name' | 'addresses'>): Record<string, string> {
  return { HAYWIRE_NODE: node.name, HAYWIRE_ADDRESS: addressOf(node) }
}

/** What every client command gets: `clientCommands.env`, and the addresses of the nodes that have data. */
export function clientVariables({
  nodes = [],
  onThisHost,
  kubernetes,
}: Partial<Pick<Target, 'kubernetes' | 'nodes'>> & { onThisHost?: { env?: NodeEnv } }): Record<string, string> {
  return { ...valuesOf(onThisHost?.env, kubernetes), HAYWIRE_ADDRESSES: dataNodesOf(nodes).map(addressOf).join(' ') }
}

/** On the test host, the address of a pod or the name of a Service may lead to another machine, so it gets neither. */
export function forTestHost(
  env: Record<string, string>,
  { nodes = [] }: Partial<Pick<Target, 'nodes'>>,
): Record<string, string> {
  if (!nodes.some(({ pod }) => pod)) return env
  return Object.fromEntries(
    Object.entries(env).map(([name, value]) => [name, addressVariable.test(name) ? noAddress : value]),
  )
}

/** The node or device with this name. */
export function nodeOf(target: Pick<Target, 'nodes' | 'devices'>, name: string): TargetNode | undefined {
  return machinesOf(target).find(node => node.name === name)
}
