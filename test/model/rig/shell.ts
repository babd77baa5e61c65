// A root shell on a model node, which hangs, breaks and times out as one over SSH does.
import { setTimeout as pause } from 'node:timers/promises'
import {
  AccessError,
  type CommandOptions,
  type CommandResult,
  type Shell,
  type StreamHandle,
} from '../../../harness/access.ts'
import type { Request } from '../../../harness/systems/generic/sampler/session.ts'
import type { Call } from './commands.ts'
import { runOnNode } from './node-scripts.ts'
import { Sampler } from './sampler.ts'
import type { World } from './world.ts'

const oneWayMs = 1
const connectLimitMs = 3000
const keepAliveLimitMs = 9000
const retransmitMs = 500
const meanConnectionMs = 60_000

type Listener = (text: string) => string[]

export class ModelShell implements Shell {
  readonly #call: Call
  #sampler: Sampler | undefined

  constructor(world: World, node: string) {
    this.#call = { world, node, env: {} }
  }

  async run(script: string, { signal, timeoutMs = 60_000 }: CommandOptions = {}): Promise<CommandResult> {
    await this.#connect(signal)
    const { code, stdout, tookMs } = runOnNode(script, this.#call)
    await pause(Math.min(tookMs, timeoutMs), undefined, { signal })
    if (tookMs > timeoutMs) throw new AccessError('timeout', `${this.#call.node} did not answer in time`)
    if (!this.#isReachable) throw this.#broken()
    return { code, stdout, stderr: '', tookMs }
  }

  async stream(command: string, { onLine, signal }: Parameters<Shell['stream']>[1]): Promise<StreamHandle> {
    const { world, node } = this.#call
    const listener = this.#listenerFor(command)
    await this.#connect(signal)
    const boot = world.cluster.boot(node).count
    const { promise: ended, resolve } = Promise.withResolvers<Awaited<StreamHandle['ended']>>()
    let isOpen = true
    const end = (error?: Error): void => {
      isOpen = false
      resolve({ code: null, ...(error && { error }) })
    }
    const deliver = (text: string, waitedMs: number): void => {
      if (!isOpen) return
      if (!this.#isReachable && waitedMs < keepAliveLimitMs)
        setTimeout(deliver, retransmitMs, text, waitedMs + retransmitMs)
      else if (!this.#isReachable || world.cluster.boot(node).count !== boot) end(this.#broken())
      else for (const line of listener(text)) onLine(line)
    }
    signal.addEventListener('abort', () => end(), { once: true })
    if (world.noise.reconnects) setTimeout(() => end(this.#broken()), (0.5 + Math.random()) * meanConnectionMs)
    return { ended, write: text => void setTimeout(deliver, oneWayMs, text, 0) }
  }

  get #isReachable(): boolean {
    return this.#call.world.cluster.isReachable(this.#call.node)
  }

  async #connect(signal: AbortSignal | undefined): Promise<void> {
    signal?.throwIfAborted()
    for (let waitedMs = 0; !this.#isReachable; waitedMs += retransmitMs) {
      if (waitedMs >= connectLimitMs) throw new AccessError('unreachable', `${this.#call.node} cannot be reached`)
      await pause(retransmitMs, undefined, { signal })
    }
  }

  #broken(): AccessError {
    return new AccessError('broken', `the connection to ${this.#call.node} broke`)
  }

  #listenerFor(command: string): Listener {
    if (command.includes('sampler.py')) return text => (text.startsWith('{') ? this.#collect(text) : this.#attach(text))
    if (command.includes('print(time.monotonic_ns())')) return () => [String(process.hrtime.bigint())]
    return this.#call.world.unmodelled(`this stream:\n${command}`)
  }

  #attach(script: string): string[] {
    if (!this.#sampler?.isAlive) {
      const { world, node } = this.#call
      const recorded = world.recorders.has(node) ? (this.#sampler?.kept ?? []) : []
      this.#sampler = new Sampler(this.#call, script)
      this.#sampler.kept.push(...recorded.filter(line => line.includes('"flight"')))
    }
    return [JSON.stringify({ ready: this.#sampler.id })]
  }

  #collect(request: string): string[] {
    this.#sampler?.obey(JSON.parse(request) as Request)
    return [...(this.#sampler?.kept.splice(0) ?? []), `{"clock":"${process.hrtime.bigint()}"}`]
  }
}
