// Deletes a standby's data with the user's command. That cannot be undone, so it is refused unless the cluster is
// healthy and another node is the primary.
import { quote, type Access } from '../../../access.ts'
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault, FaultContext, FaultKind } from '../../../fault.ts'
import { message } from '../../../message.ts'
import { runFor, onNodesOf } from '../../../own-commands.ts'
import { hasRootShell, dataNodesOf } from '../../../target/target.ts'
import { stopNodeKind, stopAndStartMs, type stopNode } from '../faults/stop-node.ts'
import { askNodes, holdsService, withFailures } from '../on-nodes.ts'
import type { GenericTarget } from '../target.ts'
import { runSource, saySource, describeSource } from '../../../source.ts'
import { stoppingAtFailure } from '../../../text/strict-script.ts'
import { watchingPipes } from '../../../text/watched-pipes.ts'
import { answered } from '../../../access/unanswered.ts'

type WipeNode = ReturnType<typeof stopNode>['parameters'] & { wipe: string; isEmpty: string }
type OnCluster = Pick<FaultContext, 'access' | 'signal'>

export function wipeNode(
  node: NodeLike,
  { onNodes, nodes }: Pick<GenericTarget, 'onNodes' | 'nodes'>,
): Fault<WipeNode> {
  const { stop, wipe, isEmpty, start, services = [] } = onNodesOf({ onNodes, nodes }, nameOf(node))
  if (!stop || !wipe || !isEmpty || !start) throw new Error('the target has no `onNodes.wipe`')
  return {
    kind: 'wipe-node',
    node: nameOf(node),
    // Without a root shell, Haywire cannot see whether the services run.
    parameters: { stop, wipe, isEmpty, start, services: nodes.every(hasRootShell) ? services : [] },
    title: message('fault.wipe-node', 'stop {node} and delete its data', { node: nameOf(node) }),
  }
}

export const wipeNodeKind: FaultKind<WipeNode> = {
  name: 'wipe-node',
  what: 'Stops a standby with `onNodes.stop`, and deletes its data with `onNodes.wipe`.',
  details:
    'Refused unless the cluster is healthy and another node is the primary. Proven by `onNodes.isEmpty`. ' +
    'Healing runs `onNodes.start`; only the cluster can restore the data.',
  effect: () => 'stopped',
  stops: () => 'any',
  needs: ['wipe'],
  step: { destroys: true, make: (node, _, { t }) => t.wipeNode(node) },
  // Two commands, where other faults have one.
  lastsMs: 180_000,
  timeoutMs: stopAndStartMs,

  async prepare(parameters, node, context) {
    await requireSpare(node, context, 'running')
    if (await isEmptyNode(node, parameters.isEmpty, context))
      throw new Error(`\`onNodes.isEmpty\` exits 0 on ${node} before the wipe, so it could not prove one`)
    return { ...parameters, ...(await stopNodeKind.prepare?.(parameters, node, context)) }
  },

  async inject({ stop, wipe }, node, context) {
    await runSource(stop, { ...context, node, called: 'stop' })
    // The stop may have taken minutes, or brought the primary down.
    await requireSpare(node, context, 'stopped')
    return runFor(node, 'wipe', wipe, context)
  },

  prove: async ({ isEmpty }, node, context) =>
    (await isEmptyNode(node, isEmpty, context))
      ? { proven: true, evidence: `exited 0: ${isEmpty}` }
      : { proven: false, why: `${node} still has data (\`onNodes.isEmpty\`)` },

  heal: (...where) => stopNodeKind.heal(...where),
  proveHealed: (...where) => stopNodeKind.proveHealed(...where),
  plan: ({ stop, wipe, isEmpty, start }, node, target) => ({
    do: [describeSource(stop, node, target), describeSource(wipe, node, target)],
    proof: [describeSource(isEmpty, node, target)],
    undo: [describeSource(start, node, target)],
  }),

  undo: ({ start }, node) => `on ${node}: ${saySource(start)} (Haywire cannot restore the data)`,
}

/** Rejects if the command gives no answer: exit codes from 124 on come from the shell. */
export async function isEmptyNode(node: string, command: string, context: OnCluster): Promise<boolean> {
  const asked = `code=0; sh -c ${quote(watchingPipes(stoppingAtFailure(command)))} 2>&1 || code=$?
[ $code -lt 124 ] || exit $code; echo; echo $code`
  const said = await runFor(node, 'isEmpty', asked, context)
  if (said.split('\n').at(-1) !== '0') return false
  // A folder that cannot be read looks empty.
  answered(`\`isEmpty\` on ${node}`, said)
  return true
}

/** Throws unless the cluster can do without the node's data. Health checks may fail once the node is stopped. */
async function requireSpare(node: string, { access, signal }: OnCluster, state: 'running' | 'stopped'): Promise<void> {
  const { nodes, services } = access.target as GenericTarget
  const asked = state === 'running' ? nodes : nodes.filter(({ name }) => name !== node)
  const words = await askNodes(access as Access<GenericTarget>, signal, asked)
  const wrongRoles = (services ? Object.keys(services) : [undefined]).flatMap(service => {
    const primaries = words.flatMap(([name, word]) => (holdsService(word, service) ? name : []))
    const of = service === undefined ? '' : ` of ${service}`
    if (primaries.includes(node)) return `it is the primary${of}`
    return primaries.length === 1 ? [] : `${primaries.length} other nodes are primary${of}`
  })
  const unhealthy = words.flatMap(([name, { holds, whole, services: roles = {} }]) =>
    whole === false || [holds, whole, ...Object.values(roles)].includes(null) ? name : [],
  )
  const [why] = [
    !dataNodesOf(nodes).some(({ name }) => name === node) && 'it has no data',
    ...wrongRoles,
    state === 'running' && unhealthy.length > 0 && `the cluster is not healthy on ${unhealthy.join(' and ')}`,
  ].filter(reason => reason !== false)
  if (why !== undefined) throw new Error(withFailures(`${node} was not wiped, because ${why}`, words))
}
