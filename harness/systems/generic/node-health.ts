// Shows by a node's own health check whether it has returned from a fault.
import { nodeOf } from '../../own-commands.ts'
import type { System } from '../contract/system.ts'
import { lostAtBoot } from './booting.ts'
import { explainedWord, questionsFor } from './on-nodes.ts'
import { mostTimeoutMs } from './sampler/pace.ts'
import type { GenericTarget } from './target.ts'

export const nodeHealth: NonNullable<System<unknown, GenericTarget>['nodeHealth']> = {
  lacks(target, name) {
    const node = nodeOf(target, name)
    if (!node || questionsFor(target, name).some(({ key }) => key === 'whole')) return undefined
    if (node.role === undefined) return '`onNodes.healthCheck`'
    // Such a container runs one program, and answers only while that runs.
    if (node.container ?? node.pod) return undefined
    return node.role === 'witness' ? '`onWitnesses.healthCheck`' : `\`onNodes.healthCheck\` to the node ${name}`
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
