// One connection to an endpoint that is never replaced, so that an answer proves that this very connection is alive.
import type { Agent, ClientRequest } from 'node:http'
import type { Socket } from 'node:net'
import type { Endpoint, EndpointHttp } from '../endpoints/endpoint.ts'
import { longestMs } from '../time/duration.ts'
import { connectTo } from './connect.ts'
import { send } from './http-request.ts'
import { agentFor, methodOf, unlessRejected } from './http.ts'
import { request } from './tcp-request.ts'

/** `last-answer`: the server said that it now closes the connection. `silent`: Haywire stopped waiting. */
export type ConnectionOutcome = 'answered' | 'last-answer' | 'closed' | 'reset' | 'silent' | 'unusable'

type Dispatcher = Agent & { addRequest(call: ClientRequest, options: object): void }

export class OpenConnection implements Disposable {
  readonly #request: () => Promise<ConnectionOutcome | undefined>
  #socket: Socket | undefined
  #ending: ConnectionOutcome | undefined

  constructor(endpoint: Endpoint) {
    this.#request = endpoint.http ? this.#overHttp(endpoint, endpoint.http) : this.#overTcp(endpoint)
  }

  get hasEnded(): boolean {
    return this.#ending !== undefined
  }

  /** Sends the endpoint's request, and waits until the connection ends. Any answer counts, also a wrong one. */
  async ask(): Promise<ConnectionOutcome> {
    return this.#ending ?? (await this.#request()) ?? this.#ending ?? 'unusable'
  }

  [Symbol.dispose](): void {
    this.#ending ??= 'silent'
    this.#socket?.destroy()
  }

  #overTcp(endpoint: Endpoint): () => Promise<ConnectionOutcome | undefined> {
    const anyReply = { sendHex: endpoint.exchange?.sendHex }
    return async () => {
      const outcome = await request(this.#socket ?? this.#watch(connectTo(endpoint)), anyReply, longestMs)
      return 'value' in outcome ? 'answered' : undefined
    }
  }

  #overHttp(endpoint: Endpoint, http: EndpointHttp): () => Promise<ConnectionOutcome | undefined> {
    const agent = this.#withoutPool(agentFor(endpoint, http, { keepAlive: true }) as Dispatcher)
    const { host, port } = endpoint
    const asked = { host, port, http, path: http.path, method: methodOf(http), body: http.post }
    const way = { agent, connectLimitMs: longestMs, limitMs: longestMs, keep: true }
    return async () => {
      const response = await unlessRejected(asked, one => send(one, way))
      if ('error' in response) return undefined
      return /\bclose\b/i.test(response.headers.connection ?? '') ? 'last-answer' : 'answered'
    }
  }

  /** Node's pool would replace the socket, and does not tell how an idle one has ended. */
  #withoutPool(agent: Dispatcher): Agent {
    const [connect, addFirst] = [agent.createConnection.bind(agent), agent.addRequest.bind(agent)]
    let free = Promise.withResolvers<void>()
    agent.removeAllListeners('free').on('free', () => free.resolve())
    agent.createConnection = options => {
      // The kernel's keep-alive probes would end the connection in an outage that it could survive.
      const socket = connect({ ...options, keepAlive: false } as typeof options) as Socket
      return this.#watch(socket).once('close', () => free.resolve())
    }
    agent.addRequest = (call, options) => {
      const socket = this.#socket
      if (!socket) return addFirst(call, options)
      call.reusedSocket = true
      void free.promise.then(() => {
        free = Promise.withResolvers()
        if (this.hasEnded) call.emit('error', new Error('the connection has ended'))
        else call.onSocket(socket)
      })
    }
    return agent
  }

  #watch(socket: Socket): Socket {
    this.#socket = socket
    return socket
      .once('end', () => (this.#ending ??= 'closed'))
      .on('error', ({ code }: NodeJS.ErrnoException) => (this.#ending ??= endingByError[code ?? ''] ?? 'unusable'))
      .once('close', () => (this.#ending ??= 'unusable'))
  }
}

const endingByError: Record<string, ConnectionOutcome> = { ECONNRESET: 'reset', EPIPE: 'reset', ETIMEDOUT: 'silent' }
