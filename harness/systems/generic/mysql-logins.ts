// Keeps probes from making MySQL or MariaDB block a host: each counts bare connections until the next login.
import { exactReadOf, isOnEachNode, sharedUrlOf, type NetworkEndpoint } from './endpoint.ts'
import type { GenericTarget } from './target.ts'

type LoginTarget = Pick<GenericTarget, 'doors' | 'nodes'> & Partial<Pick<GenericTarget, 'onThisHost' | 'client'>>

/** Whether the target's own commands log in at an endpoint. */
export function hasLoginsAt(endpoint: NetworkEndpoint, { doors, nodes, onThisHost, client }: LoginTarget): boolean {
  const isShared = !isOnEachNode(endpoint)
  // The client machine connects too, and runs no commands.
  if (isShared && client) return false
  // A Service passes on the address that logs in to each pod, and the usual images block nobody.
  const isOnPods = nodes.some(({ pod }) => pod)
  return Object.values(doors).some(
    one =>
      !('url' in one) &&
      !one.onAnyNode &&
      /mysql|mariadb/.test(JSON.stringify([one.command, onThisHost?.env])) &&
      (isOnEachNode(one) ? !isShared || isOnPods : isShared),
  )
}

/** How the query of the preset `galera` names its server, which may have a port. */
const atNode = 'at "$HAYWIRE_ADDRESS"'

/** A proxy passes each bare connection on from its own address. So in front of containers, it gets the nodes' query. */
export function withLoginsAtProxies<T extends Pick<GenericTarget, 'nodes'> & Partial<LoginTarget>>(target: T): T {
  const { doors = {}, doors: { query } = {}, nodes } = target
  if (!query || 'url' in query || !query.command.includes(atNode) || !nodes.some(node => node.container)) return target
  // In the order of HAYWIRE_ENDPOINTS, which has the addresses as the client can reach them.
  const proxies = Object.entries(doors).filter(([, endpoint]) => sharedUrlOf(endpoint)?.protocol === 'tcp:')
  const logins = proxies.flatMap(([name, one], index) => {
    if (!('url' in one) || (one.send ?? one.expect ?? exactReadOf(one)) !== undefined) return []
    const command = `set -- $HAYWIRE_ENDPOINTS; ${query.command.replace(atNode, () => `at "\${${index + 1}}"`)}`
    return [[name, { command, connectsTo: one.url }]]
  })
  return { ...target, doors: { ...doors, ...Object.fromEntries(logins) } }
}
