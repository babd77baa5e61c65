// Connects and runs commands from the client pod, and tells a failure of the cluster from one of the way to that pod.
import type { ChildProcessWithoutNullStreams } from 'node:child_process'
import { EventEmitter } from 'node:events'
import { PassThrough } from 'node:stream'
import { AccessError } from '../../access.ts'
import { untilExit, type CommandExit, type CommandLimits } from '../../host/commands.ts'
import { kubernetesOf, type PodTarget } from '../../target/target.ts'
import { textOf } from '../../text/error-text.ts'
import { aborted, limited } from '../../time/deadline.ts'
import { membersOf } from '../members.ts'
import { spawnRelay } from './in-pod.ts'
import { clientPod } from './pods.ts'
import { relayLost, RelayStream, type Opening } from './relay-stream.ts'
import { RelayedSocket } from './relayed-socket.ts'

export interface RelayParts {
  /** starts Python in the current client pod */
  spawn(signal: AbortSignal): Promise<ChildProcessWithoutNullStreams>
  /** a member's current address, if it has one; any other host as it is */
  addressOf(host: string): Promise<string | undefined>
}

const retryAfterMs = 1000
/** How long the relay may take to show that it is there. */
const pingMs = 900
/** A success that the relay has delayed by less is still evidence. */
const harmlessDelayMs = 500
const keptStalls = 1000

const relays = new Map<string | undefined, Relay>()

/** One for each thread. It connects on first use, and does not keep the process alive. */
export function relayOf(target: PodTarget): Relay {
  const access = kubernetesOf(target)
  const addressOf: RelayParts['addressOf'] = async host =>
    target.nodes.some(({ name }) => name === host) ? (await membersOf(target).podOf(host))?.address : host
  const spawn: RelayParts['spawn'] = async signal => {
    // The first connection must not have to wait for the list of members.
    const [pod] = await Promise.all([clientPod(target, signal), ...target.nodes.map(({ name }) => addressOf(name))])
    return spawnRelay(access, pod)
  }
  const relay = relays.get(access.attachment) ?? new Relay({ spawn, addressOf })
  relays.set(access.attachment, relay)
  return relay
}

/** After this, nothing in this thread starts another client pod for the attachment. */
export function closeRelay(attachment: string | undefined): void {
  relays.get(attachment)?.close()
}

/** Times are those of `performance.now()`. */
export class Relay {
  readonly #parts: RelayParts
  readonly #closed = new AbortController()
  #stalls: { from: number; to: number }[] = []
  #stream: RelayStream | undefined
  #opening: Promise<RelayStream> | undefined
  #downSince = -Infinity
  #brokeAt = -Infinity

  constructor(parts: RelayParts) {
    this.#parts = parts
  }

  /** Rejects with an AccessError if there is no way to a client pod. */
  async ready(): Promise<void> {
    await this.#current()
  }

  /** A member's name stands for its current address. The cluster's DNS resolves any other name. */
  connect(place: { host: string; port: number }): RelayedSocket {
    const route = this.#addressOf(place.host).then(async address => ({ address, stream: await this.#current() }))
    return new RelayedSocket(place, route)
  }

  async run(
    command: string,
    { env, ...limits }: CommandLimits & { env: Record<string, string> },
  ): Promise<CommandExit> {
    const began = performance.now()
    using wait = limited(limits.limitMs, limits.signal)
    const stream = await Promise.race([aborted(wait.signal), this.#current()]).catch(textOf)
    if (typeof stream === 'string') return { code: null, stdout: '', printed: '', cutShort: stream, relayFailed: true }
    const ended = await runOver(stream, { command, env, hasInput: limits.pipes !== undefined }, limits)
    // A command that exited ran wholly in the pod, so the relay can only have delayed it.
    return (await this.hasSpoiled(began, ended.cutShort === undefined)) ? { ...ended, relayFailed: true } : ended
  }

  /** Whether the relay may be why an attempt that has just ended failed, or succeeded late. */
  async hasSpoiled(began: number, succeeded: boolean): Promise<boolean> {
    return succeeded ? this.hasDelayed(began) : !(await this.isUpSince(began, pingMs))
  }

  /** Whether it has worked since then, was not stalled for much of that time, and still answers. */
  async isUpSince(since: number, withinMs: number): Promise<boolean> {
    if (this.#stalledMs(since) > (performance.now() - since) / 3) return false
    using limit = limited(withinMs)
    const answers = await Promise.race([this.#stream?.ping(), aborted(limit.signal).catch(() => false)])
    return answers === true && !this.hasBrokenSince(since)
  }

  hasDelayed(since: number): boolean {
    return this.#stalledMs(since) > Math.max(harmlessDelayMs, (performance.now() - since) / 3)
  }

  /** Whether it may have closed a connection that was open then. */
  hasBrokenSince(since: number): boolean {
    return this.#brokeAt >= since
  }

  close(): void {
    this.#closed.abort(new Error('Haywire has detached'))
    this.#stream?.end()
  }

  #stalledMs(since: number): number {
    const current = { from: this.#stream?.stalledSince ?? this.#downSince, to: performance.now() }
    let [total, counted] = [0, since]
    for (const { from, to } of [...this.#stalls, current]) {
      total += Math.max(0, to - Math.max(from, counted))
      counted = Math.max(counted, to)
    }
    return total
  }

  #noteStall(from: number, to: number): void {
    this.#stalls = [...this.#stalls.slice(-keptStalls), { from, to }]
  }

  /** The list of members comes from the API server too, so an attempt that has to wait for it is no evidence. */
  async #addressOf(host: string): Promise<string | undefined> {
    const began = performance.now()
    const waiting = setInterval(() => this.#noteStall(began, performance.now()), 100)
    try {
      return await this.#parts.addressOf(host)
    } catch (error) {
      this.#brokeAt = performance.now()
      throw error
    } finally {
      clearInterval(waiting)
    }
  }

  async #current(): Promise<RelayStream> {
    return this.#stream ?? this.#replace()
  }

  /** The old stream serves until the new one answers. */
  #replace(): Promise<RelayStream> {
    return (this.#opening ??= this.#open().then(
      stream => {
        if (this.#stream) this.#stream.retire()
        else this.#noteStall(this.#downSince, (this.#brokeAt = performance.now()))
        this.#opening = undefined
        void stream.ended.then(() => {
          if (this.#stream === stream) [this.#stream, this.#downSince] = [undefined, performance.now()]
        })
        return (this.#stream = stream)
      },
      (cause: unknown) => {
        setTimeout(() => (this.#opening = undefined), retryAfterMs).unref()
        throw new AccessError('broken', `the client pod cannot be used: ${textOf(cause)}`, { cause })
      },
    ))
  }

  async #open(): Promise<RelayStream> {
    this.#closed.signal.throwIfAborted()
    const stream: RelayStream = new RelayStream(await this.#parts.spawn(this.#closed.signal), {
      leaving: () => void (this.#stream === stream && this.#replace().catch(() => undefined)),
      broke: () => (this.#brokeAt = performance.now()),
      stalled: (from, to) => this.#noteStall(from, to),
    })
    // The first ping waits for Python to start. The second measures the round trip.
    if ((await stream.ping()) && (await stream.ping())) return stream
    throw new Error(await stream.ended)
  }
}

function runOver(stream: RelayStream, opening: Opening, limits: CommandLimits): Promise<CommandExit> {
  const [events, stdout, stderr] = [new EventEmitter(), new PassThrough(), new PassThrough()]
  const finish = (code?: number | null): void => {
    channel.close()
    // Let the readers get the remaining output first.
    setImmediate(() => events.emit('close', code))
  }
  const channel = stream.open(opening, ({ data, stderr: complaint, code, error }) => {
    if (data !== undefined) stdout.write(data, 'base64')
    else if (complaint !== undefined) stderr.write(complaint, 'base64')
    else if (code !== undefined) finish(code < 0 ? null : code)
    else if (error === relayLost) finish()
    else stderr.write(`sh cannot be started: ${error}`, () => finish(126))
  })
  const write = (input: Buffer): void => channel.send({ data: input.toString('base64') })
  return untilExit({ events, stdout, stderr, write, kill: finish }, limits)
}
