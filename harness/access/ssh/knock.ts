// Finds out whether a node's SSH port answers. If the login's address is not the node's own, another machine may answer
// in its place, as behind a port forwarding. Then only an SSH greeting shows that the node is there.
import { connect, isIP } from 'node:net'
import type { Duplex } from 'node:stream'
import type { Knock } from '../../access.ts'
import type { SshNode } from '../../target/target.ts'
import { aborted, limited } from '../../time/deadline.ts'
import { knockByProxy, knockFrom } from './openssh/knock.ts'

interface KnockOptions {
  withinMs: number
  signal: AbortSignal
}

/** A kernel accepts a connection at once, but the SSH server of a busy node takes longer to greet. */
const greetingMs = 3000

/** Knocks by the way that the login takes. `address` is one of the node's own, in place of the login's. */
export function knockAt(
  { ssh, addresses }: SshNode,
  address: string | undefined,
  options: KnockOptions,
): Promise<Knock> {
  const { hostName = ssh.host, jumpHost, proxied } = ssh.openSsh ?? {}
  const place = { host: address ?? hostName, port: ssh.port }
  const isOwn = (ip: string | undefined): boolean => [address ?? [], Object.values(addresses)].flat().includes(ip ?? '')
  if (jumpHost) {
    // Only the jump host can resolve any other name.
    const isOther = place.host === 'localhost' || (isIP(place.host) !== 0 && !isOwn(place.host))
    return knockFrom(jumpHost, place, options, isOther ? socket => greets(socket, options) : undefined)
  }
  // A ProxyCommand leads to one address only.
  if (proxied) return address === undefined ? knockByProxy(ssh, options) : Promise.resolve('silent')
  return knockFromHere(place, isOwn, options)
}

/** For a node without SSH. A standby may keep its port closed, so a refusal also shows that it has booted. */
export async function knockAtPort(place: { host: string; port: number }, options: KnockOptions): Promise<Knock> {
  return (await knockFromHere(place, () => true, options)) === 'silent' ? 'silent' : 'accepts'
}

async function knockFromHere(
  place: { host: string; port: number },
  isOwn: (ip: string | undefined) => boolean,
  options: KnockOptions,
): Promise<Knock> {
  options.signal.throwIfAborted()
  const socket = connect(place)
  const answer = new Promise<Knock>(resolve => {
    socket.once('connect', () => resolve('accepts'))
    socket.on('error', ({ code = '', address }: NodeJS.ErrnoException & { address?: string }) =>
      resolve(['ECONNREFUSED', 'ECONNRESET'].includes(code) && isOwn(address) ? 'refuses' : 'silent'),
    )
  })
  try {
    const knock = (await inTime(answer, options)) ?? 'silent'
    if (knock !== 'accepts' || isOwn(socket.remoteAddress)) return knock
    return (await greets(socket, options)) ? 'accepts' : 'silent'
  } finally {
    socket.destroy()
  }
}

/** Any text counts, because a server may send other lines before its version (RFC 4253, section 4.2). */
async function greets(socket: Duplex, { withinMs, signal }: KnockOptions): Promise<boolean> {
  const answer = new Promise<boolean>(resolve => {
    socket.once('data', () => resolve(true))
    for (const event of ['end', 'close']) socket.once(event, () => resolve(false))
  })
  return (await inTime(answer, { withinMs: withinMs + greetingMs, signal })) ?? false
}

async function inTime<T>(answer: Promise<T>, { withinMs, signal }: KnockOptions): Promise<T | undefined> {
  using limit = limited(withinMs, signal)
  const found = await Promise.race([answer, aborted(limit.signal).catch(() => undefined)])
  signal.throwIfAborted()
  return found
}
