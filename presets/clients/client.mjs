// Keeps a session with one of several servers, and moves on to the next after an error, as the usual drivers do.
import { once } from 'node:events'
import { Wire } from './wire.mjs'

/** @typedef {{ address: string, port: number }} Server */
/** @typedef {{ nodes: { address: string }[], endpoints: import('haywire').WorkloadEndpoint[] }} Places */

const usualLimitMs = 2000

/**
 * The shared endpoints on the software's port, or else those with one of its schemes, or else the nodes.
 * @type {(places: Places, port: number, schemes?: string[]) => Server[]}
 */
export function serversAmong({ nodes, endpoints }, port, schemes = ['tcp']) {
  const usable = endpoints.filter(({ scheme }) => schemes.includes(scheme))
  const shared = [usable.filter(endpoint => endpoint.port === port), usable].find(({ length }) => length > 0)
  return shared ?? nodes.map(({ address }) => ({ address, port }))
}

/** @template Session */
export class Client {
  #servers
  #logIn
  #isClosed = false
  /** @type {Wire | undefined} */
  #wire
  /** @type {Session} */
  #session

  /**
   * @param {Server[]} servers
   * @param {(wire: Wire) => Promise<Session>} logIn
   */
  constructor(servers, logIn) {
    this.#servers = [...servers]
    this.#logIn = logIn
  }

  /** @type {() => Promise<Client<Session>>} */
  async connected() {
    await this.askAny(() => Promise.resolve())
    return this
  }

  /**
   * Sends the request at most once.
   * @type {<Answer>(request: (session: Session) => Promise<Answer>, limitMs?: number) => Promise<Answer>}
   */
  async askOnce(request, limitMs = usualLimitMs) {
    await this.connected()
    return within(limitMs, request(this.#session))
  }

  /**
   * Tries each server once, so the request must be safe to repeat.
   * @type {<Answer>(request: (session: Session) => Promise<Answer>, limitMs?: number) => Promise<Answer>}
   */
  async askAny(request, limitMs = usualLimitMs) {
    for (let left = this.#servers.length - 1; ; left -= 1) {
      try {
        if (!this.#wire?.socket.writable) this.#session = await within(usualLimitMs, this.#open())
        return await within(limitMs, request(this.#session))
      } catch (error) {
        this.#wire?.socket.destroy()
        this.#servers.push(...this.#servers.splice(0, 1))
        if (left === 0) throw error
      }
    }
  }

  /** @type {() => void} */
  close() {
    this.#isClosed = true
    this.#wire?.socket.destroy()
  }

  /** @type {() => Promise<Session>} */
  async #open() {
    if (this.#isClosed) throw new Error('the client is closed')
    const wire = (this.#wire = new Wire(this.#servers[0]))
    await once(wire.socket, 'connect')
    return this.#logIn(wire)
  }
}

/** @type {<Result>(limitMs: number, work: Promise<Result>) => Promise<Result>} */
function within(limitMs, work) {
  const { promise: late, reject } = Promise.withResolvers()
  const timer = setTimeout(() => reject(new Error('timeout')), limitMs)
  return Promise.race([work, late]).finally(() => clearTimeout(timer))
}
