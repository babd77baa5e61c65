// Finds the names by which the nodes know each other and the containers beside them, such as a proxy.
import { isIP } from 'node:net'
import type Docker from 'dockerode'
import type { HostNames } from '../../host/host-names.ts'
import { composeLabels } from './compose.ts'
import { networksOf } from './inspect-container.ts'

type Inspected = Pick<Docker.ContainerInspectInfo, 'Id' | 'Name' | 'Config' | 'NetworkSettings'>

/** `running` are the user's containers. Each node's main network comes first. */
export function namesAround(nodes: { id: string; networks: { name: string }[] }[], running: Inspected[]): HostNames {
  const projectOf = ({ Config }: Inspected): string => Config.Labels?.[composeLabels.project] ?? ''
  const projects = running.filter(({ Id }) => nodes.some(({ id }) => id === Id)).map(projectOf)
  const ofNodes = nodes.flatMap(({ networks }) => networks.map(({ name }) => name))
  const found = new Map<string, string[]>()
  // Another project on a shared network may have services with the same names, and must not get the writes.
  for (const container of running.filter(one => projects.includes(projectOf(one)))) {
    const own = networksOf(container)
    const shared = ofNodes.flatMap(name => own.filter(network => network.name === name))
    const addresses = new Map<string, string>()
    for (const { name: network, address } of projectOf(container) === '' ? shared : [...shared, ...own])
      for (const name of namesOn(network, container)) if (!addresses.has(name)) addresses.set(name, address)
    for (const [name, address] of addresses) found.set(name, [...(found.get(name) ?? []), address])
  }
  return Object.fromEntries(found)
}

function namesOn(network: string, { Name, Config: { Hostname, Domainname }, NetworkSettings }: Inspected): string[] {
  const aliases = (NetworkSettings.Networks[network]?.Aliases ?? []) as string[]
  return [Name.slice(1), ...aliases, Hostname, Domainname ? `${Hostname}.${Domainname}` : '']
    .filter(name => /^\w[\w.-]*$/.test(name) && !isIP(name) && name.toLowerCase() !== 'localhost')
    .flatMap(name => [name, `${name}.${network}`])
    .map(name => name.toLowerCase())
}
