// A TCP connection that a jump host has opened, with the events and error codes of a `net.Socket`.
import { RemoteSocket } from '../../../endpoints/remote-socket.ts'
import type { MuxChannel, Opening } from './mux-channel.ts'

/** sshd passes on the text of `strerror`. */
const codes: [said: RegExp, code: string][] = [
  [/connection refused/i, 'ECONNREFUSED'],
  [/no route to host|host is (?:down|unreachable)/i, 'EHOSTUNREACH'],
  [/network is (?:down|unreachable)/i, 'ENETUNREACH'],
  // It gives no reason if the attempt fails at once, as it does without a route.
  [/^open failed$/, 'ENETUNREACH'],
  [/timed out/i, 'ETIMEDOUT'],
  [/name or service not known|name resolution|no address associated/i, 'ENOTFOUND'],
]

/** SSH_OPEN_ADMINISTRATIVELY_PROHIBITED (RFC 4254, 5.1) */
const prohibited = 1

/** The code of the error if the jump host does not allow this connection. */
export const notForwarded = 'not forwarded'

export class ForwardedSocket extends RemoteSocket {
  #channel: MuxChannel | undefined

  constructor(requested: Promise<MuxChannel>) {
    super()
    requested.then(
      channel => this.#attach(channel),
      (error: Error) => this.destroy(error),
    )
  }

  override _write(bytes: Buffer, encoding: BufferEncoding, done: (error?: Error | null) => void): void {
    if (this.connecting) this.once('connect', () => this._write(bytes, encoding, done))
    else this.#channel?.write(bytes, done)
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#channel?.close()
    done(error)
  }

  async #attach(channel: MuxChannel): Promise<void> {
    this.#channel = channel
    if (this.destroyed) return channel.close()
    const opening = await channel.opening
    if (this.destroyed) return
    if (opening !== 'open') return void this.destroy(errorOf(opening))
    this.noteConnected()
    channel.on('data', (bytes: Buffer) => this.push(bytes))
    channel.once('end', () => this.noteEnd())
  }
}

function errorOf(opening: Exclude<Opening, 'open'>): Error {
  if (opening === 'lost') return new Error('the connection to the jump host broke')
  const { refusal, said } = opening
  const code = refusal === prohibited ? notForwarded : codes.find(([words]) => words.test(said))?.[1]
  return Object.assign(new Error(`the jump host cannot connect${said && `: ${said}`}`), { code })
}
