// Stops the management VM and the HA services on all nodes with zsha, and starts them again when healed.
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault, FaultContext, FaultKind } from '../../../fault.ts'
import { proofOf } from '../../../faults/on-node.ts'
import { bootLimitMs } from '../../../leases/limits.ts'
import { message } from '../../../message.ts'
import { eventually, type PollResult } from '../../../time/eventually.ts'
import { ifChecked } from '../../../unreadable.ts'
import { askConsole } from '../access/console.ts'

/** The command works through the nodes one at a time. */
const commandLimitMs = 60_000
/** The services stop at once, but `zsha status` has to query every node. */
const stoppedWithin = '20s'

type ZshaStop = Record<string, never>

/** Stops the management VM and HA on all nodes with `zsha stop`. Healing starts them again. */
export function zshaStop(node: NodeLike): Fault<ZshaStop> {
  return {
    kind: 'zsha-stop',
    node: nameOf(node),
    parameters: {},
    title: message('fault.zsha-stop-for-all-nodes', 'zsha stop on {node}, for all nodes', { node: nameOf(node) }),
  }
}

export const zshaStopKind: FaultKind<ZshaStop> = {
  name: 'zsha-stop',
  what: 'Stops the management VM and the HA services on all nodes (zsha stop).',
  details: 'Consul keeps running. Healing starts the VM and the services again (zsha start).',
  effect: () => 'stopped',
  needs: ['console'],
  step: { stopsService: true, make: node => zshaStop(node) },

  async prepare(parameters, node, context) {
    const { value } = await stopped(node, context)
    if (value.services?.length === 0) throw new Error('no node runs the HA services, so they cannot be stopped')
    return parameters
  },

  inject: (_parameters, node, context) => command('zsha stop', node, context),

  prove: (_parameters, node, context) =>
    proofOf(
      eventually('the management VM and the HA services have stopped', () => stopped(node, context), {
        within: stoppedWithin,
        signal: context.signal,
      }),
    ),

  async inForce(_parameters, node, context) {
    const { satisfied, observed } = await stopped(node, context)
    return satisfied ? { proven: true, evidence: observed } : { proven: false, why: observed }
  },

  async heal(_parameters, node, context) {
    // Starting is harmless, so do it too if the state is unknown.
    const state = await started(node, context).catch(() => undefined)
    return state?.satisfied ? undefined : command('zsha start', node, context)
  },

  proveHealed: (_parameters, node, context) =>
    proofOf(
      eventually('the management VM runs again', () => started(node, context), {
        // The lock must be released first, and the VM then takes as long to boot as a server.
        within: `${bootLimitMs(context.access.target)}ms`,
        every: '500ms',
        signal: context.signal,
      }),
    ),

  plan: (_parameters, node) => ({
    do: [`on ${node}: zsha stop`],
    proof: [`the management VM and the HA services stop within ${stoppedWithin}`],
  }),

  undo: (_parameters, node) => `zsha start on ${node}`,
}

/** There are no `services` if they are not checked. */
type Running = { runsOn: string[]; services: string[] | undefined }
type Asking = Pick<FaultContext, 'access' | 'signal'>

const stopped = (node: string, asking: Asking): Promise<PollResult<Running>> =>
  ask(node, asking, ({ runsOn, services = [] }) => runsOn.length + services.length === 0)

const started = (node: string, asking: Asking): Promise<PollResult<Running>> =>
  ask(
    node,
    asking,
    ({ runsOn, services }) =>
      runsOn.length === 1 && (!services || services.length === asking.access.target.nodes.length),
  )

async function ask(
  node: string,
  { access, signal }: Asking,
  satisfies: (word: Running) => boolean,
): Promise<PollResult<Running>> {
  const shown = await askConsole(access, node, signal)
  const word = { runsOn: shown.runsOn, services: ifChecked(() => shown.services) }
  const [vm, services] = [word.runsOn, word.services].map(nodes => nodes && (nodes.join(' and ') || 'no node'))
  return {
    value: word,
    satisfied: satisfies(word),
    observed: `the management VM runs on ${vm}${services ? `, the HA services on ${services}` : ''}`,
  }
}

async function command(text: string, node: string, { access, signal }: Asking): Promise<string> {
  const { code, stdout, stderr } = await access.console(node).run(text, { signal, timeoutMs: commandLimitMs })
  const said = stdout + stderr
  if (code !== null && code !== 0) throw new Error(`${text} on ${node} exited ${code}:\n${said.trim()}`)
  return said
}
