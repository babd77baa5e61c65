// Finds the standbys of a cluster with several services: the nodes of a service that are primary of nothing.
import { dataNodesOf } from '../../../target/target.ts'
import { isPrimaryOfAny, withFailures } from '../on-nodes.ts'
import { answersOf, noAnswer, type Status } from '../sampler/status.ts'
import type { GenericTarget } from '../target.ts'
import { servicesOf, servicesWith } from './members.ts'

export const noStandby = 'the cluster has no standby: each node of its `services` is the primary of one of them'

export async function whyNoStandby(
  target: GenericTarget,
  status: Status,
  signal: AbortSignal,
  deletesData = false,
): Promise<string | undefined> {
  // The wipe would refuse a primary, which would end the scenario as inconclusive.
  if (!target.services || (acceptsOtherPrimary(target) && !deletesData)) return undefined
  return (await standbysOf(target, status, signal)).length === 0 ? noStandby : undefined
}

/**
 * Whether another service's primary may stand in for a standby. It is one of the first service if all services run on
 * every node. But its loss interrupts its own clients, so the user must have stated a limit for that.
 */
export function acceptsOtherPrimary({ services = {}, bounds }: GenericTarget): boolean {
  return bounds.readGapMs !== undefined && Object.values(services).every(({ nodes }) => nodes === undefined)
}

/** A node that gives no answer is not one. Rejects if there is none, and such a node might be. */
export async function standbysOf(target: GenericTarget, status: Status, signal: AbortSignal): Promise<string[]> {
  const services = servicesOf(target)
  const members = dataNodesOf(target.nodes).filter(({ name }) => servicesWith(name, services).length > 0)
  const { words, silence } = await answersOf(members, node => status.role(node, signal))
  const standbys = words.flatMap(([node, word]) => (isPrimaryOfAny(word) === false ? node : []))
  if (standbys.length > 0) return standbys
  if (silence) throw silence
  const silent = words.find(([, word]) => isPrimaryOfAny(word) === null)
  if (silent) throw noAnswer(withFailures(`\`isPrimary\` gave no answer on ${silent[0]}`, [silent]))
  return []
}
