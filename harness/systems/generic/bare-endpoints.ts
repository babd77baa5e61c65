// A port stays open, and an address answers pings, while the service is dead. That can show an outage, but not its end.
import { isIP } from 'node:net'
import { storedId } from '../../history/stored-ids.ts'
import { exactReadOf, type GenericEndpoint } from './endpoint.ts'
import type { GenericTarget } from './target.ts'

const outageChecks = (['outage-within-limit', 'no-read-outage', 'no-recovery-outage'] as const).map(name =>
  storedId('check', name),
)

/** The checks that such endpoints cannot pass, each with the reason. The nodes were seen to have `addresses`. */
export function unprovableChecks(target: GenericTarget, addresses: string[]): Map<string, string> {
  const own = [...addresses, ...target.nodes.flatMap(node => Object.values(node.addresses))]
  // A plan reads no secret, so the endpoints are taken as they are written.
  const isBare = (one: GenericEndpoint): boolean => {
    if (!('url' in one)) return false
    if (one.url.startsWith('tcp:')) return (one.send ?? one.expect ?? exactReadOf(one)) === undefined
    const host = /^ping:\/\/\[?([^\]/]*)/.exec(one.url)?.[1]
    // A router serves by forwarding, so a ping of a host behind it is a client's request.
    return host !== undefined && (isIP(host) === 0 || own.includes(host))
  }
  const endpoints = Object.values(target.doors)
  if (target.workload || !endpoints.every(isBare)) return new Map()
  const why = endpoints.some(one => 'url' in one && one.url.startsWith('tcp:'))
    ? 'an open port does not show that the service works (add `send` and `expect`, a `command` endpoint or a workload)'
    : 'a ping does not show that the service works (add its endpoint, or ping an IP address behind the router)'
  return new Map(outageChecks.map(check => [check, why]))
}
