// Decides whether a container can be a node, and finds its networks.
import type Docker from 'dockerode'
import { identityOf } from '../../host/process-identity.ts'
import type { ContainerNetwork } from '../../target/target.ts'
import { composeLabels } from './compose.ts'
import { poolOf } from './pool.ts'

type Inspected = Pick<Docker.ContainerInspectInfo, 'Id' | 'Name' | 'State' | 'HostConfig' | 'NetworkSettings'>

/**
 * Why Haywire must not or cannot inject faults into it, as the end of a sentence; undefined if it can. `running` are
 * the engine's containers, without Haywire's own.
 */
export function whyNoNode(container: Inspected, running: Inspected[]): string | undefined {
  const { State, HostConfig } = container
  const { NetworkMode = '', PidMode = '', AutoRemove } = HostConfig
  if (State.Status !== 'running') return `is ${State.Status}. Haywire attaches only to running containers`
  if (NetworkMode === 'host' || NetworkMode.startsWith('container:'))
    return `shares its network (${NetworkMode}), so a partition would hit more than this node`
  if (PidMode !== '') return `shares its processes (pid: ${PidMode}), so a kill could hit more than this node`
  const guest = running.find(other => joins(other, container))?.Name.slice(1)
  if (guest !== undefined) return `shares its network or processes with ${guest}, which a restart would leave broken`
  // Any fault may end its main process, and the engine then deletes its anonymous volumes too.
  if (AutoRemove) return 'was started with --rm, so a fault that stops it would delete it. Start it without --rm'
  if (networksOf(container).length === 0) return 'has no IPv4 address'
  if (!identityOf(State.Pid))
    return "has processes that Haywire cannot see. Run Haywire on the engine's host, or with `haywire container`"
  return undefined
}

/** Docker records the host's id, and other engines may keep its name. */
function joins({ HostConfig: { NetworkMode, PidMode } }: Inspected, { Id, Name }: Inspected): boolean {
  return [Id, Name.slice(1)].some(host => [NetworkMode, PidMode].includes(`container:${host}`))
}

/** `all` are the engine's networks. Only they tell the host's address on an internal one, which is not a gateway. */
export function networksOf(
  { NetworkSettings }: Pick<Inspected, 'NetworkSettings'>,
  all: Pick<Docker.NetworkInspectInfo, 'Name' | 'IPAM'>[] = [],
): ContainerNetwork[] {
  return Object.entries(NetworkSettings.Networks)
    .filter(([, { IPAddress }]) => IPAddress)
    .map(([name, { IPAddress, Gateway, IPAMConfig }]) => ({
      name,
      address: IPAddress,
      gateway: Gateway || (poolOf(all.find(({ Name }) => Name === name)?.IPAM)?.gateway ?? ''),
      fixed: Boolean((IPAMConfig as { IPv4Address?: string } | null)?.IPv4Address),
    }))
}

/** The first network that all nodes are on, which becomes `public`. */
export function sharedNetwork([first, ...others]: ContainerNetwork[][]): string | undefined {
  return first?.find(({ name }) => others.every(networks => networks.some(other => other.name === name)))?.name
}

/** A node's addresses. The main network comes first, as `public`; the others have their names from the compose file. */
export function addressesOf(networks: ContainerNetwork[], labels: Record<string, string>): Record<string, string> {
  const prefix = `${labels[composeLabels.project]}_`
  return Object.fromEntries(
    networks.map(({ name, address }, index) => {
      const short = (name.startsWith(prefix) ? name.slice(prefix.length) : name).toLowerCase()
      return [index === 0 ? 'public' : short === 'public' ? 'public-2' : short, address]
    }),
  )
}
