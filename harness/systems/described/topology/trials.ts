// What `target check` shows of a topology: each service's primary, and the health of the witnesses.
import type { Access } from '../../../access.ts'
import { dataNodesOf } from '../../../target.ts'
import type { CommandInspection } from '../../setup.ts'
import { askNodes, holdsService, sayAnswers, type ExplainedWord } from '../on-nodes.ts'
import type { DescribedTarget } from '../target.ts'

export function topologyTrials({
  nodes,
  services = {},
  onWitnesses,
}: DescribedTarget): CommandInspection<DescribedTarget>[] {
  const witnesses = nodes.filter(({ role }) => role === 'witness')
  return [
    ...Object.keys(services).map(service => ({
      key: `services.${service}` as const,
      see: asking(dataNodesOf(nodes), word => holdsService(word, service), 'exactly one node'),
    })),
    ...(onWitnesses?.healthCheck === undefined
      ? []
      : [{ key: 'onWitnesses.healthCheck' as const, see: asking(witnesses, ({ whole }) => whole, 'every node') }]),
  ]
}

function asking(
  nodes: DescribedTarget['nodes'],
  answerIn: (word: ExplainedWord) => boolean | null | undefined,
  right: Parameters<typeof sayAnswers>[2],
): CommandInspection<DescribedTarget>['see'] {
  return async (access: Access<DescribedTarget>, signal) =>
    sayAnswers(await askNodes(access, signal, nodes), answerIn, right)
}
