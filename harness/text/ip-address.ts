// Writes IP addresses in the forms that comparisons and URLs need.
import { BlockList, isIPv6, SocketAddress } from 'node:net'

/** An IPv6 address can be written in several ways. This returns the shortest, and any other text unchanged. */
export function normalized(address: string): string {
  return isIPv6(address) ? new SocketAddress({ address, family: 'ipv6' }).address : address
}

/** `subnet`: any address in it, with the prefix length, as in `192.0.2.5/24`. */
export function isInSubnet(address: string, subnet: string): boolean {
  const [member = '', prefix] = subnet.split('/')
  const family = isIPv6(member) ? 'ipv6' : 'ipv4'
  const list = new BlockList()
  list.addSubnet(member, Number(prefix), family)
  return list.check(address, family)
}

/** The address as the host of a URL. */
export function bracketed(address: string): string {
  return address.includes(':') ? `[${address}]` : address
}
