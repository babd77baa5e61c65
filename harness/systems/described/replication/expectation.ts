// Waits for the right direction of replication: before the first fault, and after each recovery.
import type { Access } from '../../../access.ts'
import { message } from '../../../message.ts'
import { unlike } from '../../../steps/matching.ts'
import type { Story } from '../../../steps/story.ts'
import { dataNodesOf } from '../../../target.ts'
import type { Duration } from '../../../time/duration.ts'
import type { PollResult } from '../../../time/eventually.ts'
import { health } from '../health.ts'
import { askNodes } from '../on-nodes.ts'
import type { DescribedTarget } from '../target.ts'
import { directionCheck, sayDirection, wrongIn } from './direction.ts'
import { upstreamOf } from './upstream.ts'

type Primary = PollResult<string | undefined>

/** A fault on a cluster that does not replicate could destroy the only copy, so such a cluster is not ready. */
export async function healthWithReplication(access: Access<DescribedTarget>, signal: AbortSignal): Promise<Primary> {
  const healthy = await health(access, signal)
  if (!healthy.satisfied || access.target.onNodes.replicatesFrom === undefined) return healthy
  const direction = await directionNow(access, signal)
  return direction.satisfied ? healthy : direction
}

export async function expectReplication(
  access: Access<DescribedTarget>,
  story: Story,
  within: Duration,
): Promise<void> {
  if (access.target.onNodes.replicatesFrom === undefined) return
  await story.expect(message('step.replication-direction', 'the direction of replication'), {
    check: directionCheck,
    expected: message('reason.standbys-follow-the-primary', 'every standby replicates from the primary'),
    within,
    every: '1s',
    look: signal => directionNow(access, signal),
  })
}

export async function directionNow(access: Access<DescribedTarget>, signal: AbortSignal): Promise<Primary> {
  const nodes = dataNodesOf(access.target.nodes)
  const [words, upstreams] = await Promise.all([
    askNodes(access, signal, nodes),
    Promise.all(nodes.map(async ({ name }) => [name, await upstreamOf(access, name, signal)] as const)),
  ])
  const [primary, ...others] = words.flatMap(([node, { holds }]) => (holds ? node : []))
  if (primary === undefined || others.length > 0) return unlike(undefined, 'not exactly one node is primary')
  const direction = { primary, upstreams: new Map(upstreams) }
  const wrong = wrongIn(direction)
  return { value: primary, satisfied: wrong === undefined, observed: wrong ?? sayDirection(direction) }
}
