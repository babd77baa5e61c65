// Keeps the IPv4 address of a container across restarts. Docker gives a starting container the lowest free address, so
// after two nodes were off they could swap. Silent placeholder containers therefore occupy the other free addresses.
import type Docker from 'dockerode'
import { startUntilReady } from '../output.ts'
import { numberOf } from '../subnets.ts'
import type { ContainerAccess, ContainerNetwork } from '../../target/target.ts'
import { attachmentLabel, dockerAt, helperOptions, ignoring } from './docker.ts'
import { poolOf } from './pool.ts'

const role = 'placeholder'
const mostPlaceholders = 16

/**
 * Occupies the free addresses up to the node's own: nothing else can take that, and the node gets no lower one. It
 * takes its turn at once, and begins when `freed` has resolved.
 */
export function holdAddresses(node: ContainerAccess, freed?: Promise<void>): Promise<void> {
  return inTurn(async () => {
    await freed
    for (const network of dynamicNetworks(node)) await occupyUpTo(numberOf(network.address), network, node)
  })
}

/** A power-off does not wait for its placeholders, so wait for this before you remove them. */
export async function untilAddressesHeld(): Promise<void> {
  await turn
}

/** Rejects if a placeholder would take an address of the physical network that is not a node's own. */
export async function refuseLanAddresses(node: ContainerAccess): Promise<void> {
  for (const { name, address, gateway } of dynamicNetworks(node)) {
    const network = await dockerAt(node.socket).getNetwork(name).inspect()
    if (['macvlan', 'ipvlan'].includes(network.Driver) && freeUpTo(numberOf(address), network, gateway) > 0)
      throw new Error(
        `a restarted node could move to another address of the ${network.Driver} network ${name}, which may be in use ` +
          'on your LAN. Give the nodes fixed addresses (`ipv4_address` in a compose file)',
      )
  }
}

/** Starts the node's container. Rejects, and leaves it running, if it has not got its addresses back. */
export function startAtOwnAddresses(node: ContainerAccess): Promise<void> {
  return inTurn(async () => {
    const docker = dockerAt(node.socket)
    for (const network of dynamicNetworks(node)) {
      // The node must start even without placeholders. If it moves because of that, the error below says so.
      await occupyUpTo(numberOf(network.address) - 1, network, node).catch(() => undefined)
      const filters = { label: [`io.haywire=${role}`, `${attachmentLabel}=${node.attachment}`] }
      for (const { Id, NetworkSettings } of await docker.listContainers({ filters }))
        if (NetworkSettings.Networks[network.name]?.IPAddress === network.address)
          await docker.getContainer(Id).remove({ force: true }).catch(ignoring(404))
    }
    const container = docker.getContainer(node.id)
    await container.start().catch(ignoring(304))
    const moved = movedAddress(node, await container.inspect())
    if (moved !== undefined) throw new Error(moved)
  })
}

/** Says which address of a running container is not the one that it had when Haywire attached to it. */
function movedAddress(
  { networks }: ContainerAccess,
  { Name, NetworkSettings }: Docker.ContainerInspectInfo,
): string | undefined {
  for (const { name, address } of networks) {
    const now = NetworkSettings.Networks[name]?.IPAddress
    if (now && now !== address)
      return (
        `the container ${Name.slice(1)} has moved from ${address} to ${now} on the network ${name}. ` +
        'Give the nodes fixed addresses (`ipv4_address` in a compose file)'
      )
  }
  return undefined
}

/** The addresses from which the engine would choose, up to `last`, that nothing uses. */
export function freeUpTo(
  last: number,
  { IPAM, Containers = {} }: Pick<Docker.NetworkInspectInfo, 'IPAM' | 'Containers'>,
  gateway: string,
): number {
  const pool = poolOf(IPAM)
  if (!pool) return 0
  const { first, reserved } = pool
  const used = [
    gateway,
    ...reserved,
    ...Object.values(Containers).map(({ IPv4Address }) => IPv4Address.split('/')[0]),
  ].map(address => numberOf(address ?? ''))
  return Math.max(0, last - first + 1 - new Set(used.filter(address => address >= first && address <= last)).size)
}

function dynamicNetworks({ networks }: ContainerAccess): ContainerNetwork[] {
  return networks.filter(({ fixed }) => !fixed)
}

async function occupyUpTo(last: number, { name, gateway }: ContainerNetwork, node: ContainerAccess): Promise<void> {
  const docker = dockerAt(node.socket)
  const free = freeUpTo(last, await docker.getNetwork(name).inspect(), gateway)
  if (free > mostPlaceholders)
    throw new Error(
      `the network ${name} has ${free} free addresses below those of the nodes, so a restarted node would move. ` +
        'Restart the containers, or give them fixed addresses (`ipv4_address` in a compose file)',
    )
  for (let count = 0; count < free; count += 1) await addPlaceholder(name, node)
}

/** It joins the network only once it drops every packet, because Docker 28 announces each new card to the peers. */
async function addPlaceholder(network: string, node: ContainerAccess): Promise<void> {
  const docker = dockerAt(node.socket)
  const dropAll = 'table inet silent { chain input { type filter hook input priority 0; policy drop; }; }'
  const placeholder = await docker.createContainer({
    ...helperOptions(node, role),
    Cmd: ['sh', '-c', `nft '${dropAll}' && echo silent && exec sleep infinity`],
    Tty: true,
    StopSignal: 'SIGKILL',
    HostConfig: { NetworkMode: 'none', CapAdd: ['NET_ADMIN'], Sysctls: { 'net.ipv4.conf.all.arp_ignore': '8' } },
  })
  await startUntilReady(placeholder, { ready: 'silent', failure: 'a placeholder container needs nftables' })
  await docker.getNetwork('none').disconnect({ Container: placeholder.id })
  await docker.getNetwork(network).connect({ Container: placeholder.id })
}

let turn: Promise<unknown> = Promise.resolve()

function inTurn(work: () => Promise<void>): Promise<void> {
  const done = turn.then(work)
  turn = done.catch(() => undefined)
  return done
}
