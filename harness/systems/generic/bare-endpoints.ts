// A port stays open, and an address answers pings, while the service is dead. That can show an outage, but not its end.
import { isIP } from 'node:net'
import type { NotedEndpoint } from '../../endpoints/endpoint.ts'
import { storedId } from '../../history/stored-ids.ts'
import { notedEndpoints } from './noted-endpoints.ts'
import type { GenericTarget } from './target.ts'

const outageChecks = (['outage-within-limit', 'no-read-outage', 'no-recovery-outage'] as const).map(name =>
  storedId('check', name),
)

/** The checks that such endpoints cannot pass, each with the reason. The nodes were seen to have `addresses`. */
export function unprovableChecks(target: GenericTarget, addresses: string[]): Map<string, string> {
  const own = [...addresses, ...target.nodes.flatMap(node => Object.values(node.addresses))]
  // A router serves by forwarding, so a ping of a host behind it is a client's request.
  const isForwarded = ({ node, address = '' }: NotedEndpoint): boolean =>
    node === undefined && isIP(address) > 0 && !own.includes(address)
  const endpoints = notedEndpoints(target)
  const isBare = (one: NotedEndpoint): boolean =>
    one.evidence === 'connection' || (one.evidence === 'ping' && !isForwarded(one))
  if (target.workload || !endpoints.every(isBare)) return new Map()
  const why = endpoints.some(({ evidence }) => evidence === 'connection')
    ? 'an open port does not show that the service works (add `send` and `expect`, a `command` endpoint or a workload)'
    : 'a ping does not show that the service works (add its endpoint, or ping an IP address behind the router)'
  return new Map(outageChecks.map(check => [check, why]))
}
