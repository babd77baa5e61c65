// The stream to one relay.py. It carries many channels, and pings show when the stream itself was slow or silent.
import type { ChildProcessWithoutNullStreams } from 'node:child_process'
import { readFileSync } from 'node:fs'
import type { Socket } from 'node:net'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { gistOf } from '../../text/gist.ts'

export type Opening =
  | { host: string; port: number }
  | { command: string; env: Record<string, string>; hasInput: boolean }

/** `data` and `stderr` are in base64. */
export interface Reply {
  connected?: true
  data?: string
  stderr?: string
  end?: true
  /** the command's exit code; negative after a signal */
  code?: number
  /** the name of an errno, or `relayLost` */
  error?: string
}

export interface Channel {
  send(request: { data: string } | { end: true } | { keepAliveS: number }): void
  /** Also cancels a connection attempt, and kills a command with its children. */
  close(how?: 'reset'): void
}

export interface StreamListener {
  /** the pod is about to be deleted */
  leaving(): void
  /** a channel has failed because of the relay */
  broke(): void
  /** times are those of `performance.now()` */
  stalled(from: number, to: number): void
}

interface OpenChannel extends Channel {
  receive(reply: Reply): void
  openedAt: number
  awaitsReply: boolean
}

export const relayLost = 'the connection to the client pod broke'

/** Python's arguments, before the folder. The script comes as input, because a proxy may limit the URL of an exec. */
export const relayArguments = ['-ISc', 'import json, sys; exec(json.loads(sys.stdin.buffer.readline()))']

const tickMs = 250
/** In ticks, which do not pass while this process stands still. */
const limits = { start: 240, silence: 40, retirement: 40, idlePing: 20 }
/** A round trip that takes this much longer than the fastest one is a stall. */
const stallMs = 200
/** A probe is done with a new connection by then. */
const youngMs = 1000
/** These say that the pod is out of resources. */
const ownErrors = new Set(['EMFILE', 'ENFILE', 'ENOMEM', 'ENOBUFS', 'EAGAIN', 'EADDRINUSE'])

export class RelayStream {
  /** resolves with the reason */
  readonly ended: Promise<string>
  readonly #ending = Promise.withResolvers<string>()
  readonly #child: ChildProcessWithoutNullStreams
  readonly #listener: StreamListener
  readonly #channels = new Map<number, OpenChannel>()
  readonly #pings: { sentAt: number; answered(is: boolean): void }[] = []
  readonly #timer = setInterval(() => this.#tick(), tickMs)
  #isOpen = true
  #lastChannel = 0
  #fastestMs = Infinity
  #ticksSincePong = 0
  #ticksToRetire = Infinity

  /** It keeps the process alive only until the relay has answered its pings. */
  constructor(child: ChildProcessWithoutNullStreams, listener: StreamListener) {
    this.ended = this.#ending.promise
    this.#child = child
    this.#listener = listener
    let printed = ''
    child.stderr.setEncoding('utf8').on('data', (text: string) => (printed = (printed + text).slice(-2000)))
    child.on('error', error => this.end(error.message)).once('close', () => this.end(gistOf(printed) || relayLost))
    createInterface(child.stdout).on('line', line => this.#receive(line))
    child.unref()
    for (const pipe of child.stdio) (pipe as Socket).unref()
    this.#send(readFileSync(join(import.meta.dirname, 'relay.py'), 'utf8'))
  }

  /** Since when an answer has been overdue; Infinity if none is. */
  get stalledSince(): number {
    const due = (this.#pings[0]?.sentAt ?? Infinity) + this.#fastestMs
    return performance.now() - due > stallMs ? due : Infinity
  }

  open(opening: Opening, receive: (reply: Reply) => void): Channel {
    const id = (this.#lastChannel += 1)
    const channel: OpenChannel = {
      openedAt: performance.now(),
      awaitsReply: true,
      receive(reply) {
        channel.awaitsReply = 'command' in opening && !opening.hasInput
        receive(reply)
      },
      send: request => {
        channel.awaitsReply ||= 'data' in request
        this.#send({ channel: id, ...request })
      },
      close: how => void (this.#channels.delete(id) && this.#send({ channel: id, close: how ?? true })),
    }
    this.#channels.set(id, channel)
    if (this.#isOpen) this.#send({ channel: id, ...opening })
    else setImmediate(() => this.#cut(channel))
    return channel
  }

  /** False if the stream ends first. */
  async ping(): Promise<boolean> {
    if (!this.#isOpen) return false
    this.#send({})
    this.#timer.ref()
    return new Promise(answered => void this.#pings.push({ sentAt: performance.now(), answered }))
  }

  /** Lets commands and requests finish, closes the connections between requests, and then ends. */
  retire(): void {
    this.#ticksToRetire = limits.retirement
  }

  end(why = relayLost): void {
    if (!this.#isOpen) return
    for (const channel of this.#channels.values()) this.#cut(channel)
    this.#isOpen = false
    this.#ending.resolve(why)
    clearInterval(this.#timer)
    for (const { answered } of this.#pings.splice(0)) answered(false)
    this.#child.stdin.end()
  }

  #tick(): void {
    this.#ticksSincePong += 1
    if (this.#ticksSincePong > (this.#fastestMs === Infinity ? limits.start : limits.idlePing + limits.silence)) {
      this.#child.kill('SIGKILL')
      return this.end('the relay does not answer')
    }
    if (this.#pings.length === 0 && (this.#channels.size > 0 || this.#ticksSincePong >= limits.idlePing))
      void this.ping()
    if (this.#ticksToRetire === Infinity) return
    for (const channel of this.#channels.values())
      if (!channel.awaitsReply && performance.now() - channel.openedAt > youngMs) this.#cut(channel)
    if ((this.#ticksToRetire -= 1) === 0 || this.#channels.size === 0) this.end()
  }

  #cut(channel: OpenChannel): void {
    this.#listener.broke()
    channel.close()
    channel.receive({ error: relayLost })
  }

  #receive(line: string): void {
    const message = messageIn(line)
    if (!message) return this.end()
    const channel = this.#channels.get(message.channel ?? 0)
    if (message.leaving) this.#listener.leaving()
    else if (message.pong) this.#notePong()
    else if (channel && ownErrors.has(message.error ?? '')) this.#cut(channel)
    else channel?.receive(message)
  }

  #notePong(): void {
    if (this.stalledSince < Infinity) this.#listener.stalled(this.stalledSince, performance.now())
    const ping = this.#pings.shift()
    if (!ping) return
    if (this.#pings.length === 0) this.#timer.unref()
    this.#ticksSincePong = 0
    this.#fastestMs = Math.min(this.#fastestMs, performance.now() - ping.sentAt)
    ping.answered(true)
  }

  #send(message: object | string): void {
    if (this.#isOpen) this.#child.stdin.write(`${JSON.stringify(message)}\n`)
  }
}

/** Undefined for a line that was cut off. */
function messageIn(line: string): (Reply & { channel?: number; pong?: true; leaving?: true }) | undefined {
  try {
    return JSON.parse(line) as Reply
  } catch {
    return undefined
  }
}
