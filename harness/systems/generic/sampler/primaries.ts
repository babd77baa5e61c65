// Finds the primaries among some nodes, of which a few may give no answer.
import { holdsService, withFailures } from '../on-nodes.ts'
import { answersOf, noAnswer, type Status, type Words } from './status.ts'

/**
 * Rejects if a node gives no answer, unless `enough` others are primary: the cluster may have fenced it. The checks
 * judge its silence.
 */
export async function primariesAmong(
  nodes: readonly { name: string }[],
  { status, service, enough = Infinity, signal }: Asking,
): Promise<{ primaries: string[]; words: Words }> {
  const { words, silence } = await answersOf(nodes, node => status.role(node, signal))
  const primaries = words.flatMap(([node, word]) => (holdsService(word, service) ? node : []))
  if (primaries.length >= enough) return { primaries, words }
  if (silence) throw silence
  const silent = words.find(([, word]) => holdsService(word, service) === null)
  if (silent) throw noAnswer(withFailures(`\`isPrimary\` gave no answer on ${silent[0]}`, [silent]))
  return { primaries, words }
}

interface Asking {
  status: Status
  service?: string | undefined
  enough?: number | undefined
  signal: AbortSignal
}
