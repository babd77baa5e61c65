// Keeps a session with one of several servers, and moves on to the next after an error, as the usual drivers do.
import { once } from 'node:events'
import { setTimeout as pause } from 'node:timers/promises'
import { Wire } from './wire.mjs'

/** @typedef {{ address: string, port: number }} Server */
/** @typedef {{ nodes: { address: string }[], endpoints: import('haywire').WorkloadEndpoint[] }} Places */

const usualLimitMs = 2000
const loginLimitMs = 5000
/** After this time the next server is tried too, as in RFC 8305. */
const headStartMs = 250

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
    if (!this.#wire?.socket.writable) await this.#open()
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
   * Sends the request once, and waits for as long as the connection lasts.
   * @type {<Answer>(request: (session: Session) => Promise<Answer>) => Promise<Answer>}
   */
  async askAndWait(request) {
    await this.connected()
    return request(this.#session)
  }

  /**
   * Tries each server once, so the request must be safe to repeat.
   * @type {<Answer>(request: (session: Session) => Promise<Answer>, limitMs?: number) => Promise<Answer>}
   */
  async askAny(request, limitMs = usualLimitMs) {
    for (let left = this.#servers.length - 1; ; left -= 1) {
      await this.connected()
      try {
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

  /**
   * Takes the first server that lets it in, so that waiting for a lost one does not look like an outage.
   * @type {() => Promise<void>}
   */
  async #open() {
    const /** @type {Wire[]} */ wires = []
    const /** @type {Promise<{ index: number, session: Session }>[]} */ logins = []
    const { promise: loggedIn, resolve } = Promise.withResolvers()
    try {
      for (const [index, server] of this.#servers.entries()) {
        this.#throwIfClosed()
        const wire = (wires[index] = new Wire(server))
        const login = once(wire.socket, 'connect').then(async () => ({ index, session: await this.#logIn(wire) }))
        logins.push(within(loginLimitMs, login))
        if (await Promise.race([loggedIn, logins[index].then(resolve, () => false), pause(headStartMs)])) break
      }
      const { index, session } = await Promise.any(logins).catch(() => logins[0])
      this.#throwIfClosed()
      this.#servers.push(...this.#servers.splice(0, index))
      this.#wire = wires[index]
      this.#session = session
    } finally {
      for (const wire of wires) if (wire !== this.#wire) wire.socket.destroy()
    }
  }

  /** @type {() => void} */
  #throwIfClosed() {
    if (this.#isClosed) throw new Error('the client is closed')
  }
}

/** @type {<Result>(limitMs: number, work: Promise<Result>) => Promise<Result>} */
function within(limitMs, work) {
  const { promise: late, reject } = Promise.withResolvers()
  const timer = setTimeout(() => reject(new Error('timeout')), limitMs)
  return Promise.race([work, late]).finally(() => clearTimeout(timer))
}
