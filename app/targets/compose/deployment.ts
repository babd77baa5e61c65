// Accounts for every service of a target's compose project: it is a node, a witness or an endpoint, or is not checked.
import { dirname, resolve } from 'node:path'
import { z } from 'zod'
import { nodeNameOf } from '../../../harness/systems/generic/container-schema.ts'
import { pattern } from '../../../harness/target/keys/fields.ts'
import { serviceId, type UntestedPart } from '../../../harness/target/untested.ts'
import type { Content } from '../../input/content.ts'
import { leadsTo, likelyPorts, proxyEndpoint, withOwnPorts, type Endpoints } from './endpoints.ts'
import { chosenNodes, composeFileOf } from './nodes.ts'
import { servicesIfReadable, servicesOf, type Service } from './project.ts'
import { isProxy, isServer } from './traits.ts'
import { witnessesAmong, witnessesOf } from './witnesses.ts'

export interface Deployment {
  /** the keys of the target file that the project completes */
  keys: { nodes: Node[]; doors: Endpoints }
  services: Service[]
  /** the target file lists no nodes */
  isChosen: boolean
  /** the services that match `onWitnesses.recognize` */
  witnesses: string[]
  untested: UntestedPart[]
}

export const withoutRole = 'neither a node nor an endpoint'

const node = z.looseObject({
  service: z.string(),
  name: z.string().optional(),
  replica: z.number().optional(),
  role: z.string().optional(),
})
type Node = z.output<typeof node>

/** The keys that matter here. The target's own schema reports mistakes in them. */
const outline = z.object({
  compose: z.string(),
  nodes: z.array(node).optional(),
  recognize: pattern.optional(),
  unsupported: z.record(pattern, z.string()).catch({}),
  onWitnesses: z.object({ recognize: pattern.optional() }).optional(),
  doors: z.record(z.string(), z.unknown()).catch({}),
  notApplicable: z.record(z.string(), z.unknown()).catch({}),
})
type Outline = z.output<typeof outline>

/** For the content of the target file at `path`. Throws ExitError 2 if it lists no nodes, and they are unclear. */
export function deploymentOf(content: unknown, path: string, merged?: Content): Deployment | undefined {
  const { data: written } = outline.safeParse(content)
  if (!written) return undefined
  const services = written.nodes
    ? servicesIfReadable(resolve(dirname(path), written.compose))
    : servicesOf(composeFileOf(written.compose, path))
  if (!services) return undefined
  const marked = witnessesAmong(services, { node: written.recognize, witness: written.onWitnesses?.recognize })
  const witnesses = marked.filter(service => !isRuledOut(service, written))
  const eligible = services.filter(service => !marked.includes(service))
  // Faults hit witnesses too, so none is added to the nodes that the user has listed.
  const nodes: Node[] = written.nodes ?? chosenNodes({ eligible, witnesses }, written, path).map(one => ({ ...one }))
  const others = services.filter(({ name }) => !nodes.some(({ service }) => service === name))

  const { inherited = [], own = [] } = Object.groupBy(Object.entries(written.doors), ([name]) =>
    merged?.fileOf?.(['doors', name]) ? 'inherited' : 'own',
  )
  const ofPreset = Object.fromEntries(inherited)
  const wanted = others.filter(service => !isProxy(service) || !isRuledOut(service, written))
  const addsProxy = own.length === 0 && inherited.length > 0
  const entrances = addsProxy ? proxyEndpoint(ofPreset, wanted) : Object.fromEntries(own)
  const members = dataServices(nodes, services)
  const doors = { ...written.doors, ...withOwnPorts(ofPreset, members), ...entrances }

  const voters = witnessesOf([...members.values()], witnesses).filter(({ sharesNetwork }) => !sharesNetwork)
  const untested = others
    .filter(other => voters.includes(other) || !leadsTo(entrances, other))
    .map(other => (voters.includes(other) ? asUnlisted(other) : asUntested(other, doors, members)))
  return {
    keys: { nodes, doors },
    services,
    isChosen: !written.nodes,
    witnesses: marked.map(({ name }) => name),
    untested,
  }
}

function isRuledOut({ name }: Service, { notApplicable }: Outline): boolean {
  return serviceId(name) in notApplicable
}

/** By the name of the node. */
function dataServices(nodes: Node[], services: Service[]): Map<string, Service> {
  return new Map(
    nodes.flatMap(one => {
      const service = services.find(({ name }) => name === one.service)
      return service && one.role === undefined ? [[nodeNameOf(one), service] as const] : []
    }),
  )
}

function asUnlisted({ name }: Service): UntestedPart {
  const why = 'a partitioned node loses it, but no fault hits it unless `nodes` lists it with `role: witness`'
  return { id: serviceId(name), why, voterAddresses: [] }
}

function asUntested(service: Service, endpoints: Endpoints, members: Map<string, Service>): UntestedPart {
  const id = serviceId(service.name)
  if (!isServer(service)) return { id, why: 'a setup job or an idle tool', notApplicable: true }
  const ports = likelyPorts(service, endpoints)
  // Whatever its name, a server that listens and needs the nodes may be the clients' way to them.
  const needsNodes = members.values().some(({ name }) => service.dependsOn.includes(name))
  if (!isProxy(service) && !(needsNodes && ports.length > 0)) return { id, why: withoutRole }
  const [port = 'PORT', ...more] = ports
  const line = `endpoints: { proxy: 'tcp://${service.name}:${port}' }`
  return {
    id,
    why: `if clients connect through it, add \`${line}\`${more.map(other => `, or port ${other}`).join('')}`,
  }
}
