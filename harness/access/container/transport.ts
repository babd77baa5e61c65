// The container driver of `Transport`: all commands run in the node's sidecar, over one `docker exec` of
// session.py. It uses no network, so a partition does not affect it.
import { createInterface } from 'node:readline'
import { Duplex, PassThrough } from 'node:stream'
import { AccessError } from '../../access.ts'
import type { ContainerAccess } from '../../target/target.ts'
import { messageOf } from '../../text/error-text.ts'
import type { Channel, Transport } from '../transport.ts'
import { dockerAt, ignoring } from '../../engine/attached/docker.ts'
import { sidecarOf } from '../../engine/attached/sidecar.ts'

/** Starting a sidecar takes about a second, and much longer on a busy host. */
const connectLimitMs = 30_000

const stopped = 'its sidecar has stopped'

type Request = { command: string } | { /** in base64; null at its end */ stdin: string | null }
type Reply = { ready: true } | { channel: number; stdout?: string; stderr?: string; code?: number | null }

export class ContainerTransport implements Transport {
  readonly name: string
  readonly #node: ContainerAccess
  #session: Session | undefined

  constructor(name: string, node: ContainerAccess) {
    this.name = `root@${name}`
    this.#node = node
  }

  async channel(
    command: string | undefined,
    { pty, signal }: { pty?: boolean; signal: AbortSignal },
  ): Promise<Channel> {
    if (command === undefined || pty) throw new AccessError('missing', `${this.name}: a container has no terminal`)
    signal.throwIfAborted()
    if (!this.#session?.isUsable) this.#session = new Session(this.name, this.#node)
    const session = this.#session
    const aborted = Promise.withResolvers<never>()
    const abort = (): void => aborted.reject(signal.reason)
    signal.addEventListener('abort', abort, { once: true })
    await Promise.race([session.ready, aborted.promise]).finally(() => signal.removeEventListener('abort', abort))
    return session.run(command)
  }

  close(): void {
    this.#session?.end('the connection was closed')
  }
}

class Session {
  readonly #name: string
  readonly #ready = Promise.withResolvers<void>()
  readonly #limit = setTimeout(() => this.end(`no answer within ${connectLimitMs} ms`), connectLimitMs)
  readonly #channels = new Map<number, SessionChannel>()
  #stream: Duplex | undefined
  #lastChannel = 0
  readonly #over = new AbortController()
  readonly ready = this.#ready.promise

  constructor(name: string, node: ContainerAccess) {
    this.#name = name
    this.#connect(node).catch((error: unknown) => this.end(messageOf(error)))
  }

  get isUsable(): boolean {
    return !this.#over.signal.aborted
  }

  run(command: string): Channel {
    if (!this.isUsable) throw new AccessError('broken', `${this.#name}: the connection was closed`)
    const id = (this.#lastChannel += 1)
    const send = (request: Request): void =>
      void this.#stream?.write(`${JSON.stringify({ channel: id, ...request })}\n`)
    const channel = new SessionChannel(send, () => this.#channels.delete(id))
    this.#channels.set(id, channel)
    send({ command })
    return channel
  }

  end(why: string): void {
    this.#over.abort()
    clearTimeout(this.#limit)
    this.#ready.reject(new AccessError('unreachable', `${this.#name} cannot be reached: ${why}`))
    this.#stream?.destroy()
    for (const channel of this.#channels.values()) channel.finish(undefined)
  }

  async #connect(node: ContainerAccess): Promise<void> {
    const docker = dockerAt(node.socket)
    const { State } = await docker.getContainer(node.id).inspect()
    if (State.Status !== 'running') throw new Error(`its container is ${State.Status}`)
    const sidecar = sidecarOf(node)
    await sidecar.start().catch(ignoring(304))
    // Docker may leave the stream of an exec open if its container dies.
    sidecar.wait({ abortSignal: this.#over.signal }).then(
      () => this.end(stopped),
      (error: unknown) => this.end(messageOf(error)),
    )
    const attached = { AttachStdin: true, AttachStdout: true, AttachStderr: true }
    const call = await sidecar.exec({ Cmd: ['python3', '-IS', '/usr/lib/haywire/session.py'], ...attached })
    const stream = await call.start({ hijack: true, stdin: true })
    if (!this.isUsable) return void stream.destroy()
    this.#stream = stream
    const output = new PassThrough()
    docker.modem.demuxStream(stream, output, output)
    let printed = stopped
    createInterface(output)
      .on('line', line => {
        const reply = replyIn(line)
        if (reply) this.#receive(reply)
        else printed = line
      })
      .once('close', () => this.end(printed))
    for (const event of ['end', 'close', 'error']) stream.on(event, () => output.end())
  }

  #receive(reply: Reply): void {
    if ('ready' in reply) {
      clearTimeout(this.#limit)
      return this.#ready.resolve()
    }
    const { stdout, stderr, code } = reply
    const channel = this.#channels.get(reply.channel)
    if (stdout !== undefined) channel?.push(Buffer.from(stdout, 'base64'))
    if (stderr !== undefined) channel?.stderr.write(Buffer.from(stderr, 'base64'))
    if (code !== undefined) channel?.finish(code)
  }
}

/** Undefined for an error message of the engine, and for a line that was cut off. */
function replyIn(line: string): Reply | undefined {
  try {
    return line.startsWith('{') ? (JSON.parse(line) as Reply) : undefined
  } catch {
    return undefined
  }
}

class SessionChannel extends Duplex implements Channel {
  readonly stderr = new PassThrough()
  readonly #send: (request: Request) => void
  /** returns false if the session has forgotten this channel already */
  readonly #forget: () => boolean

  constructor(send: (request: Request) => void, forget: () => boolean) {
    super({ emitClose: false })
    this.#send = send
    this.#forget = forget
  }

  close(): void {
    this.#send({ stdin: null })
    this.finish(undefined)
  }

  finish(code: number | null | undefined): void {
    if (!this.#forget()) return
    this.push(null)
    this.stderr.end()
    // Let the readers get the remaining output first.
    setImmediate(() => this.emit('close', code))
  }

  override _read(): void {
    // The session pushes the output as it arrives.
  }

  override _write(part: Buffer, _encoding: string, done: () => void): void {
    this.#send({ stdin: part.toString('base64') })
    done()
  }

  override _final(done: () => void): void {
    this.#send({ stdin: null })
    done()
  }
}
