// Asks nodes for their role during a fault, when the cluster may have fenced one of them.
import type { Access } from '../access.ts'
import { askNodes, holdsService, type ExplainedWord } from '../systems/generic/on-nodes.ts'
import type { GenericTarget } from '../systems/generic/target.ts'

/**
 * Leaves out the nodes that cannot be asked, if another one is the service's primary. The checks judge their
 * silence: it is missing evidence unless they were fenced.
 */
export async function askSurvivors(
  access: Access<GenericTarget>,
  signal: AbortSignal,
  asked: readonly { name: string }[],
  service?: string,
): Promise<(readonly [string, ExplainedWord])[]> {
  const outcomes = await Promise.allSettled(asked.map(node => askNodes(access, signal, [node])))
  const words = outcomes.flatMap(outcome => (outcome.status === 'fulfilled' ? outcome.value : []))
  const failed = outcomes.find(outcome => outcome.status === 'rejected')
  if (failed && !words.some(([, word]) => holdsService(word, service))) throw failed.reason
  return words
}
