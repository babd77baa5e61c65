// Stops a node gracefully with the user's stop command, and heals it with the start command.
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault, FaultContext, FaultKind } from '../../../fault.ts'
import { proofOf, serviceWithin } from '../../../faults/on-node.ts'
import { runsAs } from '../../../faults/process/processes.ts'
import { message } from '../../../message.ts'
import { runFor } from '../../../own-commands.ts'
import { eventually } from '../../../time/eventually.ts'
import { askNode } from '../on-nodes.ts'
import { serviceCalled } from '../services.ts'

/** A graceful stop includes a switchover, which takes time. */
const stoppedWithin = '60s'

interface StopNode {
  stop: string
  start: string
  /** the target's services; after `prepare`, only those that were running */
  services?: string[]
}

export function stopNode(node: NodeLike, parameters: StopNode): Fault<StopNode> {
  return {
    kind: 'stop-node',
    node: nameOf(node),
    parameters,
    title: message('fault.stop-in-good-order', 'stop {node} gracefully', { node: nameOf(node) }),
  }
}

export const stopNodeKind: FaultKind<StopNode> = {
  name: 'stop-node',
  what: 'Stops the primary gracefully with `onNodes.stop`.',
  details:
    'Proven when the node is no longer primary. Healing runs `onNodes.start` and waits for its services to run again.',
  effect: () => 'stopped',
  needs: ['stop'],
  step: { alias: 'stop', make: (node, _, { t }) => t.stopNode(node) },
  examples: [
    {
      name: 'stop',
      says: 'is stopped gracefully',
      code: node => `t.stopNode(${node})`,
      since: 1,
      order: 10,
      genericOnly: true,
    },
  ],

  async prepare({ services = [], ...commands }, node, context) {
    return { ...commands, services: await thoseThatRun(services, node, context) }
  },

  inject: ({ stop }, node, context) => runFor(node, 'stop', stop, context),

  prove: (_parameters, node, { access, signal }) =>
    proofOf(
      eventually(
        `${node} is no longer primary`,
        async signal => {
          // An active-active cluster may have only a health check.
          const { whole, holds = whole } = await askNode(access as Parameters<typeof askNode>[0], node, signal)
          const observed = holds === false ? 'not primary' : holds ? 'still primary' : 'no answer'
          return { value: holds, satisfied: holds === false, observed }
        },
        { within: stoppedWithin, every: '200ms', signal },
      ),
    ),

  heal: ({ start }, node, context) => runFor(node, 'start', start, context),

  async proveHealed({ start, services = [] }, node, context) {
    if (services.length === 0) return { proven: true, evidence: `exited 0: ${start}` }
    return proofOf(
      eventually(
        `${services.join(' and ')} run on ${node} again`,
        async () => {
          const running = await thoseThatRun(services, node, context)
          const observed = running.length === 0 ? 'none is running' : `running: ${running.join(', ')}`
          return { value: running, satisfied: running.length === services.length, observed }
        },
        { within: serviceWithin, every: '500ms', signal: context.signal },
      ),
    )
  },

  undo: ({ start }, node) => `on ${node}: ${start}`,
}

export async function thoseThatRun(
  services: readonly string[],
  node: string,
  context: Pick<FaultContext, 'access' | 'signal'>,
): Promise<string[]> {
  const states = await Promise.all(services.map(service => runsAs(serviceCalled(service), node, context)))
  return services.filter((_, index) => states[index] !== undefined)
}
