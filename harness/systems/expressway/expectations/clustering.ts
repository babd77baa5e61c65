// An administrator's actions on a cluster: changing the primary, adding and removing peers, and restarting them.
import type { ClusterNode } from '../../../cluster.ts'
import type { Duration } from '../../../time/duration.ts'
import type { Lease } from '../../../leases/lease.ts'
import { message } from '../../../message.ts'
import { expectGreen } from './clustering-shown.ts'
import { observeWhetherAway } from '../access/console.ts'
import type { ExpectOptions } from '../../shared/expectations.ts'
import type { Expressway } from './expectations.ts'
import { changeClustering, type ClusteringFields } from '../faults/change-clustering.ts'
import { restarted } from '../faults/restarted.ts'
import { clusterSettingsOn } from '../access/settings.ts'

/** The field values that turn on TLS verification between the peers. */
export const enforce: ClusteringFields = { 'TLS verification mode': 'Enforce' }

/**
 * Makes `node` the primary: first on `node`, then on each of `others`, which must start with the former primary.
 * Returns the leases in the order in which to heal them.
 */
export async function makePrimary(expressway: Expressway, node: ClusterNode, others: ClusterNode[]): Promise<Lease[]> {
  const fields = { 'Configuration primary': String(await expressway.numberOf(node)) }
  const [own, former, ...more] = await saveOnEach(expressway, [node, ...others], fields)
  return [former, own, ...more].filter(lease => lease !== undefined)
}

/** Changes the address of `peer` on every peer. It takes effect when `peer` restarts. */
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
  for (const node of nodes) leases.push(await cluster.inject(changeClustering(node, fields)))
  return leases
}

/** Saves fields on System > Clustering. Unlike `changeClustering`, it is not a fault and is never undone. */
export async function save(expressway: Expressway, node: ClusterNode, fields: ClusteringFields): Promise<void> {
  // Clearing all addresses schedules a factory reset.
  if (Object.values(fields).every(value => value === '')) expressway.story.requireNoDoubt()
  const said = Object.entries(fields).map(([label, value]) => `${label} = ${value}`)
  await expressway.story.step(
    message('fault.save-on-system-clustering', 'save on System > Clustering of {node}: {fields}', {
      node,
      fields: said.join(', '),
    }),
    () => expressway.pagesOf(node).saveClustering(fields, expressway.story.signal),
  )
}

/** The field values that swap `node` and `other` in the peer list of `node`. */
export async function swappedAddresses(
  expressway: Expressway,
  node: ClusterNode,
  other: ClusterNode,
): Promise<ClusteringFields> {
  const [own, others] = [await expressway.numberOf(node), await expressway.numberOf(other)]
  const addresses = await expressway.addresses(node)
  return { [`Peer ${own} address`]: addresses[others - 1] ?? '', [`Peer ${others} address`]: addresses[own - 1] ?? '' }
}

/** The field values that clear a peer's address list. If they are saved, its next restart is a factory reset. */
export async function clearedAddresses(expressway: Expressway, node: ClusterNode): Promise<ClusteringFields> {
  return addressFields((await expressway.addresses(node)).map(() => ''))
}

/** Adds `node` to a cluster of one: first on the primary, then on `node`. */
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
 * Removes a peer from the list on each of `nodes`, and moves the later entries up. `peer` is its address, or its number
 * in the list of the first node.
 */
export async function removePeer(expressway: Expressway, nodes: ClusterNode[], peer: string | number): Promise<void> {
  const field = 'Configuration primary'
  const [first] = nodes
  const address = typeof peer === 'string' || !first ? peer : (await expressway.addresses(first))[peer - 1]
  for (const node of nodes) {
    const addresses = await expressway.addresses(node)
    const number = addresses.findIndex(each => each === address) + 1
    if (number === 0) continue
    const { primary } = await clusterSettingsOn(expressway.console, node, expressway.story.signal)
    await save(expressway, node, {
      ...addressFields([...addresses.slice(number), ''], number),
      ...(primary > number ? { [field]: String(primary - 1) } : {}),
    })
  }
}

/** Turns addresses into field values such as `{ 'Peer 1 address': … }`, numbered from `from`. */
export function addressFields(addresses: string[], from = 1): ClusteringFields {
  return Object.fromEntries(addresses.map((address, index) => [`Peer ${from + index} address`, address]))
}

/** Restarts a peer's software, and waits until its web UI is back. */
export async function restart(expressway: Expressway, node: ClusterNode): Promise<void> {
  await using restarting = await expressway.cluster.inject(restarted(node))
  await restarting.heal()
}

/** Restarts a peer's software or reboots its machine from the web UI, and waits until it answers again. */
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
  await story.expect(message('step.after-on-its-page', '{node} goes down after {way} in the web UI', { node, way }), {
    check: 'gui-as-documented',
    expected: 'its console stops answering for a while',
    within: timeouts.healthy,
    every: '100ms',
    ...options,
    look: signal => observeWhetherAway(expressway.console, node, signal),
  })
  await expressway.answers(node)
  // The restart has ended the browser session. Closing it any earlier could miss a short outage.
  await pages.close()
}

/** Restarts all peers one at a time, the primary first, and expects a healthy cluster after each. */
export function restartInOrder(
  expressway: Expressway,
  primary: ClusterNode,
  options: ExpectOptions = {},
): Promise<void> {
  const others = expressway.cluster.nodes.filter(other => other !== primary)
  return restartEach(expressway, [primary, ...others], options)
}

/**
 * Restarts `nodes` in order. After each, waits until all peers are connected, with `untilAlarmsClear` until none has a
 * cluster alarm, and then for `pause`.
 */
export async function restartEach(
  expressway: Expressway,
  nodes: ClusterNode[],
  { untilAlarmsClear, pause, ...options }: ExpectOptions & { untilAlarmsClear?: boolean; pause?: Duration } = {},
): Promise<void> {
  const { cluster, story } = expressway
  for (const node of nodes) {
    await restart(expressway, node)
    await expectGreen(expressway, cluster.nodes, options)
    if (untilAlarmsClear) await expressway.expectAlarms(cluster.nodes, [], { rows: ['EXP-58'] })
    if (pause)
      await story.pause(
        message('step.leave-cluster-alone', 'leave the cluster undisturbed for {time}', { time: pause }),
        pause,
      )
  }
}
