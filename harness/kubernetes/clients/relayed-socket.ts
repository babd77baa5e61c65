// A TCP connection that the client pod has opened, with the events and error codes of a `net.Socket`.
import { RemoteSocket } from '../../endpoints/remote-socket.ts'
import type { Channel, RelayStream, Reply } from './relay-stream.ts'

export class RelayedSocket extends RemoteSocket {
  readonly #called: string
  #channel: Channel | undefined

  /** `address` is undefined if the host is a member that has none now. */
  constructor(
    { host, port }: { host: string; port: number },
    route: Promise<{ stream: RelayStream; address: string | undefined }>,
  ) {
    super()
    this.#called = `${host}:${port}`
    route.then(
      ({ stream, address }) => {
        if (address === undefined) this.#receive({ error: 'EHOSTUNREACH' })
        else if (!this.destroyed) this.#channel = stream.open({ host: address, port }, reply => this.#receive(reply))
      },
      (error: Error) => this.destroy(error),
    )
  }

  override resetAndDestroy(): this {
    this.#channel?.close('reset')
    return this.destroy()
  }

  /** Without it, a client never learns that the pod at the other end is gone. */
  override setKeepAlive(enable = false, delayMs = 0): this {
    if (enable) this.#send({ keepAliveS: Math.ceil(delayMs / 1000) })
    return this
  }

  override _write(bytes: Buffer, _: BufferEncoding, done: () => void): void {
    this.#send({ data: bytes.toString('base64') }, done)
  }

  override _final(done: () => void): void {
    this.#send({ end: true }, done)
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#channel?.close()
    done(error)
  }

  #send(request: Parameters<Channel['send']>[0], done?: () => void): void {
    if (this.connecting) return void this.once('connect', () => this.#send(request, done))
    this.#channel?.send(request)
    done?.()
  }

  #receive({ connected, data, end, error: code }: Reply): void {
    if (connected) this.noteConnected()
    else if (data !== undefined) this.push(Buffer.from(data, 'base64'))
    else if (end) this.noteEnd()
    else {
      const syscall = this.connecting ? 'connect' : 'read'
      this.destroy(Object.assign(new Error(`${syscall} ${code} ${this.#called}`), { code, syscall }))
    }
  }
}
