// Says where a target's nodes are, in a form that is equal for all target files that describe them.
import { lookup } from 'node:dns/promises'
import {
  addressOf,
  attachedContainerOf,
  isIndirect,
  type Target,
  type TargetNode,
} from '../../harness/target/target.ts'

/** Sorted. A twin has none, because its addresses pass to the next twin. Pods are locked by attaching to them. */
export async function placesOf({ twin, nodes }: Pick<Target, 'twin' | 'nodes'>): Promise<string[]> {
  const places = twin ? [] : await Promise.all(nodes.map(placesOfNode))
  return [...new Set(places.flat())].sort()
}

async function placesOfNode(node: TargetNode): Promise<string[]> {
  const { ssh, container, pod, discoverAddress } = node
  if (container ?? pod) return [attachedContainerOf(node)?.id ?? []].flat()
  const own = discoverAddress ? [] : await addressesOf(addressOf(node))
  if (!ssh) return own
  const host = ssh.openSsh?.hostName ?? ssh.host
  // Private addresses repeat behind different jump hosts and forwarded ports.
  if (isIndirect(ssh.openSsh)) return [`${host} port ${ssh.port} behind ${ssh.openSsh?.jumpHost?.host ?? 'a proxy'}`]
  const logins = await addressesOf(host)
  const isForwarded = logins.some(address => address.startsWith('127.') || address === '::1')
  return [...logins.map(address => `${address} port ${ssh.port}`), ...(isForwarded ? [] : own)]
}

async function addressesOf(host: string): Promise<string[]> {
  const found = await lookup(host, { all: true }).catch(() => [{ address: host }])
  return found.map(({ address }) => address)
}
