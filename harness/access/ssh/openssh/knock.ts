// Finds out whether a node's SSH port answers, if this host cannot reach the node directly.
import type { Duplex } from 'node:stream'
import { setTimeout as pause } from 'node:timers/promises'
import { AccessError, type Knock } from '../../../access.ts'
import type { OpenSshHost, SshAccess } from '../../../target/target.ts'
import { either } from '../../../time/deadline.ts'
import { startClient } from './client.ts'
import { notForwarded } from './forwarded-socket.ts'
import { jumpHostAt } from './jump-host.ts'

interface KnockOptions {
  withinMs: number
  signal: AbortSignal
}

/** How long a jump host or a ProxyCommand may take to do its own part, in ms. */
const detourMs = 5000

const silentCodes = ['EHOSTUNREACH', 'ENETUNREACH', 'ETIMEDOUT', notForwarded]

/** Rejects if the jump host does not answer: its silence says nothing about the node. */
export async function knockFrom(
  via: OpenSshHost,
  place: { host: string; port: number },
  { withinMs, signal }: KnockOptions,
  /** set if only a greeting shows that the node itself has answered */
  greets?: (socket: Duplex) => Promise<boolean>,
): Promise<Knock> {
  const jumpHost = jumpHostAt(via)
  await jumpHost.ready()
  const began = performance.now()
  const socket = jumpHost.connect(place)
  const answer = new Promise<Knock>(resolve => {
    socket.once('connect', () => resolve('accepts'))
    socket.once('error', ({ code = '' }: NodeJS.ErrnoException) =>
      resolve(silentCodes.includes(code) ? 'silent' : 'refuses'),
    )
  })
  try {
    const knock = await Promise.race([answer, pause<Knock>(withinMs, 'silent', { signal })])
    if (knock === 'accepts' && (!greets || (await greets(socket)))) return knock
    if (!(await jumpHost.isUpSince(began, detourMs)))
      throw new AccessError('unreachable', `${jumpHost.name} does not answer, so the state of ${place.host} is unknown`)
    if (greets) return 'silent'
    // An answer that was on its way has arrived before the jump host's own.
    return await Promise.race([answer, Promise.resolve(knock)])
  } finally {
    socket.destroy()
  }
}

/** A ProxyCommand shows only whether an SSH server greets at its other end. Does not log in. */
export async function knockByProxy(to: SshAccess, { withinMs, signal }: KnockOptions): Promise<Knock> {
  const { password: _password, passphrase: _passphrase, ...login } = to
  const client = startClient(login, () => ['-N', '-v', '-S', 'none', '-o', 'PreferredAuthentications=none'])
  const answer = new Promise<Knock>(resolve => {
    client.process.stderr.on('data', () => client.said().includes('Remote protocol version') && resolve('accepts'))
    client.process.once('close', () => resolve(/connection refused/i.test(client.said()) ? 'refuses' : 'silent'))
  })
  const over = new AbortController()
  using until = either(signal, over.signal)
  try {
    const late = pause<Knock>(withinMs + detourMs, 'silent', { signal: until.signal })
    return await Promise.race([answer, late])
  } finally {
    over.abort()
    client.stop()
  }
}
