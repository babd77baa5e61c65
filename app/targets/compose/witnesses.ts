// Finds the services of a compose project that decide on a failover, but have no data.
import { recognized } from './choose-nodes.ts'
import type { Service } from './project.ts'
import { familyOf, isProxy, isSameImage, isServer, mentions, optionsOf, programOf } from './traits.ts'

/** The values of `recognize` and `onWitnesses.recognize`. */
export interface Marks {
  node?: string | undefined
  witness?: string | undefined
}

export function witnessesAmong(services: Service[], { node, witness }: Marks): Service[] {
  if (witness === undefined) return []
  const servers = services.filter(service => isServer(service) && !isProxy(service))
  const members = node === undefined ? [] : recognized(services, node)
  const marked = servers.filter(service => textsOf(service, members).some(text => new RegExp(witness, 'i').test(text)))
  // Each container then runs both programs.
  return marked.length === servers.length ? [] : marked
}

/** A project may have another lock service for other software. The nodes' settings tell, if they name any. */
export function witnessesOf(nodes: Service[], witnesses: Service[]): Service[] {
  const settings = JSON.stringify(nodes.map(({ command, environment }) => [command, Object.values(environment)]))
  const named = witnesses.filter(witness => mentions(settings, witness))
  if (named.length === 0) return witnesses
  return witnesses.filter(witness =>
    named.some(one => isSameImage(one, witness) || familyOf(one) === familyOf(witness)),
  )
}

/** The members' image says nothing about a role. In another image, a variable may only set up a client. */
function textsOf(service: Service, members: Service[]): string[] {
  const roles = Object.entries(service.environment)
    .filter(([name]) => /(?:^|_)(?:mode|role)$/i.test(name))
    .map(variable => variable.join('='))
  const hasTheirImage = members.some(member => isSameImage(member, service))
  return [service.name, programOf(service), ...optionsOf(service), ...(hasTheirImage ? roles : [service.image])]
}
