// Sends the test packets that prove a network fault.
import { quote } from '../../../access.ts'
import type { FaultContext } from '../../../fault.ts'
import type { Link } from './survey.ts'

/** Timeout for a peer to send one packet, in ms. It is short if the caller waits, because the peer may be down. */
export const peerLimitMs = { awaited: 2000, inBackground: 10_000 }

/**
 * Sends test packets to the node on each link: from every peer, and from this host unless only peers are blocked.
 * A caller that repeats this without waiting passes the same `busy` each time. A peer then has more time, and is asked
 * again only after its last command has ended, since more commands would slow a slow one down further.
 */
export function sendTo(
  links: NonNullable<Link['known']>[],
  fromHere: boolean,
  { access, signal }: Pick<FaultContext, 'access' | 'signal'>,
  busy?: Set<string>,
  send: (addresses: string[]) => string = packets,
): Promise<unknown>[] {
  const senders = [...new Set(links.flatMap(({ peers }) => peers.map(({ node }) => node)))]
  const timeoutMs = busy ? peerLimitMs.inBackground : peerLimitMs.awaited
  const fromPeers = senders.flatMap(sender => {
    if (busy?.has(sender)) return []
    busy?.add(sender)
    const addresses = links.filter(({ peers }) => peers.some(({ node }) => node === sender)).map(({ own }) => own)
    const sent = access.root(sender).run(send(addresses), { signal, timeoutMs })
    return sent.finally(() => busy?.delete(sender))
  })
  // On this host's networks, an unlisted address may belong to another machine.
  const listed = links.filter(({ unlisted }) => !unlisted)
  return fromHere ? [...fromPeers, ...listed.map(({ own }) => access.sendPacket(own))] : fromPeers
}

/** Sends one UDP datagram to the discard port of each address. Errors are ignored: delivery is meant to fail. */
export function packets(addresses: string[]): string {
  if (addresses.length === 0) return ':'
  const send = 'echo haywire > /dev/udp/$address/9'
  const all = addresses.map(quote).join(' ')
  // Skip the rc file, which bash reads if its input is a socket, and which may be slow.
  return `{ if [ -n "$BASH_VERSION" ]; then for address in ${all}; do ${send}; done; else bash --norc -c 'for address; do ${send}; done' - ${all}; fi; } 2>/dev/null || :`
}

/** Pings each address once, and prints those that answer. */
export function pings(addresses: string[]): string {
  const each = addresses
    .map(quote)
    .map(address => `{ ping -n -q -c1 -W1 ${address} >/dev/null 2>&1 && echo ${address}; } &`)
  return `${each.join('\n')}\nwait; exit 0`
}
