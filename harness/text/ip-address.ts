// Writes IP addresses in the forms that comparisons and URLs need.
import { isIPv6, SocketAddress } from 'node:net'

/** An IPv6 address can be written in several ways. This returns the shortest, and any other text unchanged. */
export function normalized(address: string): string {
  return isIPv6(address) ? new SocketAddress({ address, family: 'ipv6' }).address : address
}

/** The address as the host of a URL. */
export function bracketed(address: string): string {
  return address.includes(':') ? `[${address}]` : address
}
