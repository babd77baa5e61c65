// Waits for the right direction of replication: before the first fault, and after each recovery.
import type { Access } from '../../../access.ts'
import { message } from '../../../message.ts'
import { unlike } from '../../../scenario/steps/matching.ts'
import type { Story } from '../../../scenario/steps/story.ts'
import type { Duration } from '../../../time/duration.ts'
import type { PollResult } from '../../../time/eventually.ts'
import { health } from '../health.ts'
import { primariesAmong } from '../sampler/primaries.ts'
import { askedStatus, type Status } from '../sampler/status.ts'
import type { GenericTarget } from '../target.ts'
import { shardsOf, type Shard } from '../topology/shard-members.ts'
import { directionCheck, sayDirection, wrongIn, type Direction } from './direction.ts'

type Primary = PollResult<string | undefined>

/** A fault on a cluster that does not replicate could destroy the only copy, so such a cluster is not ready. */
export async function healthWithReplication(
  access: Access<GenericTarget>,
  signal: AbortSignal,
  status = askedStatus(access),
): Promise<Primary> {
  const healthy = await health(access, signal, status)
  if (!healthy.satisfied || access.target.onNodes.replicatesFrom === undefined) return healthy
  const direction = await directionNow(access, signal, status)
  return direction.satisfied ? healthy : direction
}

export async function expectReplication(
  access: Access<GenericTarget>,
  story: Story,
  within: Duration,
  status = askedStatus(access),
): Promise<void> {
  if (access.target.onNodes.replicatesFrom === undefined) return
  await story.expect(message('step.replication-direction', 'the direction of replication'), {
    check: directionCheck,
    expected: replicatesBothWays(access.target)
      ? message('reason.two-way-replication', 'both nodes replicate from each other')
      : message('reason.standbys-follow-the-primary', 'every standby replicates from the primary'),
    within,
    every: '1s',
    look: signal => directionNow(access, signal, status),
  })
}

export async function directionNow(
  access: Access<GenericTarget>,
  signal: AbortSignal,
  status = askedStatus(access),
): Promise<Primary> {
  const asking = { isTwoWay: replicatesBothWays(access.target), signal, status }
  const all = await Promise.all(shardsOf(access.target).map(shard => directionIn(shard, asking)))
  const wrong = all.filter(({ satisfied }) => !satisfied)
  const observed = (wrong.length > 0 ? wrong : all).flatMap(one => one.observed || []).join('; ')
  return { value: all[0]?.value, satisfied: wrong.length === 0, observed }
}

export function replicatesBothWays({ promises: guarantees }: GenericTarget): boolean {
  return guarantees.includes('two-way-replication')
}

async function directionIn(
  { service, nodes: names }: Shard,
  { isTwoWay, signal, status }: { isTwoWay: boolean; signal: AbortSignal; status: Status },
): Promise<Primary> {
  const nodes = names.map(name => ({ name }))
  const [{ primaries }, upstreams] = await Promise.all([
    primariesAmong(nodes, { status, service, signal }),
    Promise.all(nodes.map(async ({ name }) => [name, await status.upstream(name, signal)] as const)),
  ])
  const [primary, ...others] = primaries
  if (primary === undefined || others.length > 0)
    return unlike(undefined, `not exactly one node is primary${service === undefined ? '' : ` of ${service}`}`)
  const direction = { primary, isTwoWay, upstreams: new Map(upstreams) }
  const wrong = wrongIn(direction)
  const observed = wrong === undefined ? sayDirection(direction) : wrong + adviceOn(direction)
  return { value: primary, satisfied: wrong === undefined, observed }
}

function adviceOn(direction: Direction): string {
  const isRing = direction.upstreams.size === 2 && wrongIn({ ...direction, isTwoWay: true }) === undefined
  return isRing ? ' (if both nodes should replicate from each other, add `two-way-replication` to `guarantees`)' : ''
}
