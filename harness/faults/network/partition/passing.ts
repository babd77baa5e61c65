// Proves that packets pass again after a partition, or that something else explains why they do not.
import { AccessError, quote } from '../../../access.ts'
import { message } from '../../../message.ts'
import { eventually } from '../../../time/eventually.ts'
import type { FaultContext, Proof } from '../../../fault.ts'
import { proofOf } from '../../on-node.ts'
import type { Plan } from './survey.ts'
import { addressOf, noAddress } from '../../../target/target.ts'

/**
 * After a partition, peers look up each other's addresses once a second, and a switch with spanning tree blocks a port
 * for 30 s after it comes up. Only the proof waits for this.
 */
const passesWithin = '60s'
/** Timeout for one command on a node, in ms. */
const askLimitMs = 10_000

/**
 * Waits until every peer that answered before answers again, unless it is down or partitioned by another fault. `gone`
 * describes what was removed.
 */
export async function passing(
  gone: string,
  answering: Plan['answering'],
  node: string,
  context: FaultContext,
): Promise<Proof> {
  if (answering.length === 0) return { proven: true, evidence: gone }
  const proof = await proofOf(
    eventually(
      `packets pass between ${node} and its peers again`,
      async () => {
        const parts = await Promise.all(answering.map(peer => passes(peer, node, context)))
        return {
          value: parts,
          satisfied: parts.every(({ satisfied }) => satisfied),
          observed: parts.map(({ observed }) => observed).join('; '),
        }
      },
      { within: passesWithin, every: '50ms', signal: context.signal },
    ),
  )
  return proof.proven ? { proven: true, evidence: `${gone}; ${proof.evidence}` } : proof
}

async function passes(
  { node: peer, address: before }: { node: string; address: string },
  node: string,
  context: FaultContext,
): Promise<{ satisfied: boolean; observed: string }> {
  const member = context.access.target.nodes.find(({ name, pod }) => name === peer && pod)
  const address = member ? addressOf(member) : before
  if (address === noAddress) return { satisfied: true, observed: `${peer} has no address` }
  const { code } = await context.access
    .root(node)
    .run(`ping -n -q -c1 -W1 ${quote(address)}`, { signal: context.signal, timeoutMs: askLimitMs })
  if (code === 0)
    return { satisfied: true, observed: message('fault.node-answers', '{node} answers', { node: address }) }
  const explanation = (await cutStill(node, context)) ?? (await cutStill(peer, context))
  return explanation
    ? { satisfied: true, observed: `${address} does not answer: ${explanation}` }
    : { satisfied: false, observed: `${address} does not answer` }
}

/** Why the node is unreachable, if the cause is not this fault. */
async function cutStill(node: string, { access, signal }: FaultContext): Promise<string | undefined> {
  try {
    const { stdout } = await access
      .root(node)
      .run('nft list tables 2>/dev/null; iptables-save 2>/dev/null; ip6tables-save 2>/dev/null; exit 0', {
        signal,
        timeoutMs: askLimitMs,
      })
    const other = /^(?:table (?:netdev|inet) haywire_|:HAYWIRE_)/m.exec(stdout)
    return other ? `${node} is partitioned by another fault` : undefined
  } catch (error) {
    if (error instanceof AccessError && error.kind !== 'refused-login') return `${node} cannot be reached`
    throw error
  }
}
