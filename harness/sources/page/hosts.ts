// The hosts of a cluster's nodes and endpoints, as a URL has them.
import { addressOf, hostOf } from '../../target/target.ts'
import type { SourceTarget } from '../keys.ts'
import { bracketed } from '../../text/ip-address.ts'

/** If the URL is on a node, the hosts of the other nodes and of the endpoints. */
export function hostsBesides(url: string, target: Partial<SourceTarget>): string[] {
  const nodes = nodeHostsOf(target)
  const own = nodes.filter(hosts => hosts.includes(new URL(url).hostname)).flat()
  return own.length === 0 ? [] : [...nodes.flat(), ...endpointHostsOf(target)].filter(host => !own.includes(host))
}

/** One list for each node. */
export function nodeHostsOf({ nodes = [] }: Partial<SourceTarget>): string[][] {
  return nodes.map(node => [hostOf(node), addressOf(node)].map(bracketed))
}

export function endpointHostsOf({ doors = {}, gui }: Partial<SourceTarget>): string[] {
  const urls = [gui?.url, ...Object.values(doors).map(endpoint => ('url' in endpoint ? endpoint.url : undefined))]
  return urls.flatMap(url => URL.parse(url ?? '')?.hostname ?? [])
}
