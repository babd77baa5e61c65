// Keeps the connections of a workload module, and makes each call on one of them.
import { textOf } from '../../../text/error-text.ts'
import type { WorkloadNode } from '../../../workload/module-definition.ts'
import type { Definition } from './module-loader.ts'
import type { Answer, Call } from './module-messages.ts'

/** The wrapper lets a connection be any value, even undefined. */
interface Kept {
  connection: unknown
}

export class Connections {
  readonly #definition: Definition
  readonly #nodes: WorkloadNode[]
  /** by node; the key of the application's usual connections is undefined */
  readonly #idle = new Map<string | undefined, Kept[]>()
  #opened = 0

  constructor(definition: Definition, nodes: WorkloadNode[]) {
    this.#definition = definition
    this.#nodes = nodes
  }

  /** Never rejects. If `signal` aborts, the connection is closed, and nothing more is sent on it. */
  async call({ f, argument, node }: Call, signal: AbortSignal): Promise<Answer> {
    let kept: Kept
    try {
      kept = this.#idle.get(node)?.shift() ?? { connection: await this.#connect(node, signal) }
    } catch (error) {
      return { phase: 'fail', error: `cannot connect: ${textOf(error)}` }
    }
    // Whatever broke this connection has probably broken the idle ones too.
    const discard = (): void => void this.#close([kept, ...(this.#idle.get(node)?.splice(0) ?? [])])
    signal.addEventListener('abort', discard)
    try {
      if (signal.aborted) discard()
      signal.throwIfAborted()
      const result = f === 'connect' ? undefined : await this.#definition[f]?.(kept.connection, argument as never)
      if (!signal.aborted) this.#idle.set(node, [...(this.#idle.get(node) ?? []), kept])
      // The driver's answer to a write is not needed, and may not be transferable between threads.
      return { phase: 'ok', result: f === 'read' || f === 'get' ? result : undefined }
    } catch (error) {
      if (!signal.aborted) discard()
      return { phase: this.#isRefused(error) ? 'fail' : 'info', error: textOf(error) }
    }
  }

  async closeAll(): Promise<void> {
    await this.#close([...this.#idle.values()].flatMap(idle => idle.splice(0)))
  }

  async #connect(name: string | undefined, signal: AbortSignal): Promise<unknown> {
    const node = this.#nodes.find(node => node.name === name)
    if (node) return this.#definition.connectToNode?.({ node, signal })
    const first = this.#opened++ % this.#nodes.length
    return this.#definition.connect({ nodes: [...this.#nodes.slice(first), ...this.#nodes.slice(0, first)], signal })
  }

  async #close(all: Kept[]): Promise<void> {
    await Promise.allSettled(all.map(async ({ connection }) => this.#definition.close?.(connection)))
  }

  #isRefused(error: unknown): boolean {
    try {
      return this.#definition.isRefused?.(error) === true
    } catch {
      return false
    }
  }
}
