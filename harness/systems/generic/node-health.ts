// Shows by a node's own health check and services whether it has returned from a fault.
import { isCalled } from '../../faults/process/processes.ts'
import { nodeOf, onNodesOf } from '../../own-commands.ts'
import type { ProductNodeState } from '../../probes/node-state.ts'
import { isPlainCommand, longForm } from '../../source.ts'
import { cannotFail } from '../../text/strict-script.ts'
import type { System } from '../contract/system.ts'
import { lostAtBoot } from './booting.ts'
import { explainedWord, questionsFor } from './on-nodes.ts'
import { mostTimeoutMs } from './sampler/pace.ts'
import { serviceCalled } from './services.ts'
import type { GenericTarget } from './target.ts'

export const nodeHealth: NonNullable<System<unknown, GenericTarget>['nodeHealth']> = {
  lacks(target, name) {
    const node = nodeOf(target, name)
    const { command } = questionsFor(target, name).find(({ key }) => key === 'whole') ?? {}
    const isIdle = command && isPlainCommand(command, target, name) && cannotFail(longForm(command).command ?? '')
    if (!node || (command && !isIdle)) return undefined
    const kind = isIdle ? ' with a command that fails if the service is down, such as `pidof PROGRAM`' : ''
    if (node.role === undefined) return `\`onNodes.healthCheck\`${kind}`
    // Such a container runs one program, and answers only while that runs.
    if (node.container ?? node.pod) return undefined
    return (
      (node.role === 'witness' ? '`onWitnesses.healthCheck`' : `\`onNodes.healthCheck\` to the node ${name}`) + kind
    )
  },

  lostAtBoot,

  async of(access, nodes, signal) {
    const words = await Promise.all(
      nodes.map(async node => [node, await explainedWord(access, node, signal, mostTimeoutMs)] as const),
    )
    const down = words.flatMap(([node, { whole = true, failures }]) =>
      whole ? [] : `\`healthCheck\` on ${node} ${failures.whole ?? 'fails'}`,
    )
    return { value: undefined, satisfied: down.length === 0, observed: down.join('; ') }
  },
}

/** A power loss may never show that the health check can fail, so the node's services have to run again too. */
export const nodeState: ProductNodeState<GenericTarget> = {
  folders: { paths: [], mayChange: [] },
  sections: () => ({}),
  read: () => ({}),
  running: (target, node, processes) =>
    (onNodesOf(target, node).services ?? [])
      .flatMap(service => serviceCalled(service).names)
      .filter(names => processes.some(name => isCalled({ name }, names))),
}
