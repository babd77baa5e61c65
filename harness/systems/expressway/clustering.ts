// What an administrator does to a cluster on System > Clustering: who is primary, which peers there are, and in which
// order they are restarted.
import type { ClusterNode } from '../../cluster.ts'
import type { Duration } from '../../time/duration.ts'
import type { Lease } from '../../leases/lease.ts'
import { message } from '../../message.ts'
import { expectGreen } from './clustering-shown.ts'
import { observeWhetherAway } from './console.ts'
import type { ExpectOptions } from '../expectations.ts'
import type { Expressway } from './expectations.ts'
import { clustered, type ClusteringFields } from './faults/clustered.ts'
import { restarted } from './faults/restarted.ts'

/** The field values that turn on TLS verification between the peers. */
export const enforce: ClusteringFields = { 'TLS verification mode': 'Enforce' }

/** On that peer first, then on the former primary, which leads the others. The leases are in the order to heal them in. */
export async function makePrimary(expressway: Expressway, node: ClusterNode, others: ClusterNode[]): Promise<Lease[]> {
  const fields = { 'Configuration primary': String(await expressway.numberOf(node)) }
  const [own, former, ...more] = await saveOnEach(expressway, [node, ...others], fields)
  return [former, own, ...more].filter(lease => lease !== undefined)
}

/** On every peer that one gets another address; it is in effect once that peer has been restarted. */
export async function readdress(expressway: Expressway, peer: ClusterNode, address: string): Promise<Lease[]> {
  const fields = { [`Peer ${await expressway.numberOf(peer)} address`]: address }
  return saveOnEach(expressway, expressway.cluster.nodes, fields)
}

async function saveOnEach(
  { cluster }: Expressway,
  nodes: readonly ClusterNode[],
  fields: ClusteringFields,
): Promise<Lease[]> {
  const leases: Lease[] = []
  for (const node of nodes) leases.push(await cluster.inject(clustered(node, fields)))
  return leases
}

/** What an administrator changes for good, as when a cluster is formed. */
export async function save(expressway: Expressway, node: ClusterNode, fields: ClusteringFields): Promise<void> {
  const said = Object.entries(fields).map(([label, value]) => `${label} = ${value}`)
  await expressway.story.step(
    message('fault.save-on-system-clustering', 'save on System > Clustering of {node}: {fields}', {
      node,
      fields: said.join(', '),
    }),
    () => expressway.pagesOf(node).saveClustering(fields, expressway.story.signal),
  )
}

/** The addresses of these two peers in each other's place, as the first has them. */
export async function swappedAddresses(
  expressway: Expressway,
  node: ClusterNode,
  other: ClusterNode,
): Promise<ClusteringFields> {
  const [own, others] = [await expressway.numberOf(node), await expressway.numberOf(other)]
  const addresses = await expressway.addresses(node)
  return { [`Peer ${own} address`]: addresses[others - 1] ?? '', [`Peer ${others} address`]: addresses[own - 1] ?? '' }
}

/** No address where that peer has one: saved there, its next restart resets it to factory settings. */
export async function clearedAddresses(expressway: Expressway, node: ClusterNode): Promise<ClusteringFields> {
  return addressFields((await expressway.addresses(node)).map(() => ''))
}

/** A machine becomes the second peer of a cluster of one: that one is told first, and then the new one of both. */
export async function addPeer(expressway: Expressway, primary: ClusterNode, node: ClusterNode): Promise<void> {
  const [own = ''] = await expressway.addresses(primary)
  const address = expressway.fullName(node)
  const common = await expressway
    .pagesOf(primary)
    .clusteringFields(['Cluster name (FQDN for Provisioning)', 'Configuration primary'], expressway.story.signal)
  await save(expressway, primary, { 'Peer 2 address': address })
  await save(expressway, node, { ...common, ...addressFields([own, address]) })
}

/**
 * A peer that will not come back is taken off the list of each of these, wherever it is there; those behind it move up.
 * `peer`: its address, or its number on the first one's list.
 */
export async function removePeer(expressway: Expressway, nodes: ClusterNode[], peer: string | number): Promise<void> {
  const field = 'Configuration primary'
  const [first] = nodes
  const address = typeof peer === 'string' || !first ? peer : (await expressway.addresses(first))[peer - 1]
  for (const node of nodes) {
    const addresses = await expressway.addresses(node)
    const number = addresses.findIndex(each => each === address) + 1
    if (number === 0) continue
    const primary = Number((await expressway.pagesOf(node).clusteringFields([field], expressway.story.signal))[field])
    await save(expressway, node, {
      ...addressFields([...addresses.slice(number), ''], number),
      ...(primary > number ? { [field]: String(primary - 1) } : {}),
    })
  }
}

/** `{ 'Peer 1 address': … }` and so on, from that number. */
export function addressFields(addresses: string[], from = 1): ClusteringFields {
  return Object.fromEntries(addresses.map((address, index) => [`Peer ${from + index} address`, address]))
}

/** Restarts a peer, and waits until its pages are back. */
export async function restart(expressway: Expressway, node: ClusterNode): Promise<void> {
  await using restarting = await expressway.cluster.inject(restarted(node))
  await restarting.heal()
}

/** Restarts its software or the whole machine by its page, and waits until it answers again. */
export async function restartByPage(
  expressway: Expressway,
  node: ClusterNode,
  way: 'Restart' | 'Reboot',
  options: ExpectOptions = {},
): Promise<void> {
  const { timeouts, story } = expressway
  const pages = expressway.pagesOf(node)
  await story.step(
    message('step.maintenance-restart-options-ok', 'Maintenance > Restart options of {node}: {way}, OK', { node, way }),
    () => pages.administer(['Maintenance', 'Restart options'], [{ press: way }, { confirm: 'OK' }], story.signal),
  )
  await story.expect(message('step.after-on-its-page', '{node} after {way} on its page', { node, way }), {
    check: 'gui-as-documented',
    expected: 'it is away for a while',
    within: timeouts.whole,
    every: '100ms',
    ...options,
    look: signal => observeWhetherAway(expressway.console, node, signal),
  })
  await expressway.answers(node)
  // What its page shows leads nowhere any more. Not before: a peer may be away for a moment alone.
  await pages.close()
}

/** The primary first. */
export function restartInOrder(
  expressway: Expressway,
  primary: ClusterNode,
  options: ExpectOptions = {},
): Promise<void> {
  const others = expressway.cluster.nodes.filter(other => other !== primary)
  return restartEach(expressway, [primary, ...others], options)
}

/** In this order: the next one once all are in touch again, and `pause` later. */
export async function restartEach(
  expressway: Expressway,
  nodes: ClusterNode[],
  { pause, ...options }: ExpectOptions & { pause?: Duration } = {},
): Promise<void> {
  const { cluster, story } = expressway
  for (const node of nodes) {
    await restart(expressway, node)
    await expectGreen(expressway, cluster.nodes, options)
    if (pause)
      await story.step(message('step.leave-cluster-alone', 'leave the cluster alone for {time}', { time: pause }), () =>
        expressway.wait(pause),
      )
  }
}
