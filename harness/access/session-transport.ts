// A `Transport` whose commands all run in one session.py, whatever carries that program's input and output.
import { Duplex, PassThrough } from 'node:stream'
import { AccessError } from '../access.ts'
import { messageOf } from '../text/error-text.ts'
import type { Channel, Transport } from './transport.ts'

/** A session, as its carrier sees it. */
export interface Link {
  /** aborts when the session ends; the carrier then hangs up */
  signal: AbortSignal
  /** Takes a line of output. Returns false if it is not from session.py, such as an error message. */
  receive(line: string): boolean
  /** Waiting commands fail with an AccessError as it is, and with anything else as `unreachable`. */
  end(why: unknown): void
}

/** Starts session.py, and returns its input. */
export type Connect = (link: Link) => NodeJS.WritableStream | Promise<NodeJS.WritableStream>

type Request = { command: string } | { /** in base64; null at its end */ stdin: string | null }
type Reply = { ready: true } | { channel: number; stdout?: string; stderr?: string; code?: number | null }

export class SessionTransport implements Transport {
  readonly name: string
  readonly #connect: Connect
  readonly #connectLimitMs: number
  #session: Session | undefined

  /** Starting a sidecar takes about a second, and much longer on a busy host. */
  constructor(name: string, connect: Connect, connectLimitMs = 30_000) {
    this.name = name
    this.#connect = connect
    this.#connectLimitMs = connectLimitMs
  }

  async channel(
    command: string | undefined,
    { pty, signal }: { pty?: boolean; signal: AbortSignal },
  ): Promise<Channel> {
    if (command === undefined || pty) throw new AccessError('missing', `${this.name}: a container has no terminal`)
    signal.throwIfAborted()
    if (!this.#session?.isUsable) this.#session = new Session(this.name, this.#connect, this.#connectLimitMs)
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

export function asAccessError(name: string, why: unknown): AccessError {
  return why instanceof AccessError
    ? why
    : new AccessError('unreachable', `${name} cannot be reached: ${messageOf(why)}`)
}

class Session {
  readonly #name: string
  readonly #ready = Promise.withResolvers<void>()
  readonly #limit: NodeJS.Timeout
  readonly #channels = new Map<number, SessionChannel>()
  #stream: NodeJS.WritableStream | undefined
  #lastChannel = 0
  readonly #over = new AbortController()
  readonly ready = this.#ready.promise

  constructor(name: string, connect: Connect, limitMs: number) {
    this.#name = name
    this.#limit = setTimeout(() => this.end(`no answer within ${limitMs} ms`), limitMs)
    this.#open(connect).catch((error: unknown) => this.end(error))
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

  end(why: unknown): void {
    this.#over.abort()
    clearTimeout(this.#limit)
    this.#ready.reject(asAccessError(this.#name, why))
    for (const channel of this.#channels.values()) channel.finish(undefined)
  }

  async #open(connect: Connect): Promise<void> {
    this.#stream = await connect({
      signal: this.#over.signal,
      receive: line => {
        const reply = replyIn(line)
        if (reply) this.#receive(reply)
        return reply !== undefined
      },
      end: why => this.end(why),
    })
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

/** Undefined for an error message of the carrier, and for a line that was cut off. */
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
