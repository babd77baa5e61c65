// Whether the target's own commands log in to MySQL or MariaDB at an endpoint, which resets its count of bare connections.
import { isOnEachNode, type NetworkEndpoint } from './endpoint.ts'
import type { GenericTarget } from './target.ts'

type LoginTarget = Pick<GenericTarget, 'doors' | 'nodes'> & Partial<Pick<GenericTarget, 'onThisHost' | 'client'>>

export function hasLoginsAt(endpoint: NetworkEndpoint, { doors, nodes, onThisHost, client }: LoginTarget): boolean {
  const isShared = !isOnEachNode(endpoint)
  // The client machine connects too, and runs no commands.
  if (isShared && client) return false
  // A Service passes on the address that logs in to each pod, and the usual images block nobody.
  const isNearNodes = nodes.some(({ pod, container }) => pod ?? container)
  return Object.values(doors).some(
    one =>
      !('url' in one) &&
      !one.onAnyNode &&
      /mysql|mariadb/.test(JSON.stringify([one.command, onThisHost?.env])) &&
      (isOnEachNode(one) ? !isShared || isNearNodes : isShared),
  )
}
