// Simulated SIP endpoints. Each registers with its home peer, fails over to another while that is down, and calls the
// others.
import { randomBytes } from 'node:crypto'
import { setTimeout as pause } from 'node:timers/promises'
import { readSecret } from '../../../access/secrets.ts'
import { limited } from '../../../time/deadline.ts'
import { wireWord } from '../../../endpoints/wire-error.ts'
import { parameterIn, valueOf, type SipResponse } from '../access/sip/message.ts'
import { openUserAgent, type UserAgent } from '../access/sip/user-agent.ts'
import type { ExpresswayTarget, SipAccess } from '../target.ts'
import { sipOf } from '../access/peer-trust.ts'

/** Long enough to be refreshed in time, and short enough to expire soon if a run is killed. */
export const expiresS = 60
/** A peer answers within milliseconds, and a lost packet is retransmitted after half a second. */
const registrationLimitMs = 1500
/** A peer asks the others where an alias is registered, and one of them may be unresponsive. */
const callLimitMs = 5000
const farewellMs = 1000

export interface CallSample {
  /** the peer through which the call was placed */
  through: string
  /** the peer with which the callee last registered */
  to: string
  /** 200 if the call connected */
  status: number
}

interface Peer {
  name: string
  host: string
}

export class SipEndpoint {
  readonly alias: string
  /** the peer that it prefers to register with */
  readonly home: string
  readonly #peers: readonly Peer[]
  readonly #sip: SipAccess
  readonly #tag = randomBytes(4).toString('hex')
  readonly #agents = new Map<string, Promise<UserAgent>>()
  #registeredAt: Peer | undefined
  /** the home peer has answered since the last registration, which was with another peer */
  #homeIsBack = false
  /** peers that have listed its registration when queried; a product may never do so */
  readonly #listedBy = new Set<string>()
  #forgottenBy: string | undefined
  #registeredForS: number | undefined
  #hungUp = false

  constructor(peers: readonly Peer[], sip: SipAccess, alias?: string) {
    this.home = peers[0]?.name ?? ''
    // A new alias in each run, so that a registration left by a killed run is not mistaken for this one.
    this.alias = alias ?? `${sip.prefix}-${this.home}-${this.#tag}`
    this.#peers = peers
    this.#sip = sip
  }

  get registeredAt(): string | undefined {
    return this.#registeredAt?.name
  }

  /** How many seconds the peer granted for the last registration. */
  get registeredForS(): number | undefined {
    return this.#registeredForS
  }

  /** Whether it has received a BYE. Waits briefly, because the caller may get its response first. */
  async wasHungUp(signal: AbortSignal): Promise<boolean> {
    using limit = limited(farewellMs, signal)
    while (!this.#hungUp && !limit.signal.aborted) await pause(20, undefined, { signal }).catch(() => undefined)
    return this.#hungUp
  }

  /** The peer that had lost this registration when it was last refreshed. */
  get forgottenBy(): string | undefined {
    return this.#forgottenBy
  }

  /**
   * Registers with the home peer, or with the next peer that accepts. Rejects with every peer's reason if none does.
   */
  async register(signal: AbortSignal): Promise<string> {
    const refusals: string[] = []
    const last = this.#homeIsBack ? undefined : this.#registeredAt
    this.#homeIsBack = false
    this.#forgottenBy = undefined
    for (const peer of new Set([...(last ? [last] : []), ...this.#peers])) {
      const { status, reason } = await this.#at(peer, registrationLimitMs, signal, async (agent, until) => {
        if (peer === this.#registeredAt) this.#remember(peer.name, await agent.isListed(until))
        const answer = await agent.register(expiresS, until)
        this.#registeredForS = expiryIn(answer)
        return answer
      }).catch((error: unknown) => {
        signal.throwIfAborted()
        return { status: 0, reason: wireWord(error) }
      })
      if (isGood(status)) {
        const before = this.#registeredAt
        this.#registeredAt = peer
        if (before && before !== peer) void this.#unregister(before)
        void this.#findHome(signal)
        return peer.name
      }
      refusals.push([peer.name, ...(status === 0 ? [] : [status]), reason].join(' '))
    }
    this.#registeredAt = undefined
    throw new Error(`no peer accepts the registration: ${refusals.join(', ')}`)
  }

  #remember(peer: string, isListed: boolean | undefined): void {
    if (isListed) this.#listedBy.add(peer)
    else if (isListed === false && this.#listedBy.has(peer)) this.#forgottenBy = peer
  }

  /** Calls another SIP endpoint through the peer with which this one is registered. */
  async call({ alias, registeredAt }: SipEndpoint, signal: AbortSignal): Promise<CallSample> {
    const through = this.#registeredAt
    if (!through || registeredAt === undefined) throw new Error('not registered')
    const { status } = await this.#at(through, callLimitMs, signal, (agent, until) => agent.call(alias, until))
    return { through: through.name, to: registeredAt, status }
  }

  /** Unregisters, if its peer still answers. */
  async leave(): Promise<void> {
    const last = this.#registeredAt
    this.#registeredAt = undefined
    if (last) await this.#unregister(last)
    await this.vanish()
  }

  /** Disconnects without unregistering, like a phone that loses power. */
  async vanish(): Promise<void> {
    await Promise.all(this.#peers.map(peer => this.#close(peer)))
  }

  /** Runs in the background, so that an unresponsive home peer does not delay the registration. */
  async #findHome(signal: AbortSignal): Promise<void> {
    const [home] = this.#peers
    if (!home || this.#registeredAt === home) return
    const answer = await this.#at(home, registrationLimitMs, signal, (agent, until) => agent.ask(until)).catch(
      () => undefined,
    )
    if (answer && isGood(answer.status)) this.#homeIsBack = true
  }

  async #unregister(peer: Peer): Promise<void> {
    await this.#at(peer, farewellMs, undefined, (agent, until) => agent.register(0, until)).catch(() => undefined)
  }

  /** Closes the connection if a request fails. */
  async #at(
    peer: Peer,
    limitMs: number,
    signal: AbortSignal | undefined,
    ask: (agent: UserAgent, until: AbortSignal) => Promise<SipResponse>,
  ): Promise<SipResponse> {
    using limit = limited(limitMs, signal)
    const opened =
      this.#agents.get(peer.name) ??
      agentAt(peer.host, this.#sip, { alias: this.alias, tag: this.#tag }, limit.signal, () => (this.#hungUp = true))
    this.#agents.set(peer.name, opened)
    try {
      return await ask(await opened, limit.signal)
    } catch (error) {
      await this.#close(peer)
      throw error
    }
  }

  async #close({ name }: Peer): Promise<void> {
    const opened = this.#agents.get(name)
    this.#agents.delete(name)
    await opened?.then(
      agent => agent.close(),
      () => undefined,
    )
  }
}

/** Logs in with the target's SIP credentials, if it has any. */
export function agentAt(
  host: string,
  { port, transport, domain, username, password, trustAt }: SipAccess,
  endpoint: { alias: string; tag: string },
  signal: AbortSignal,
  hungUp: (callId: string) => void,
): Promise<UserAgent> {
  return openUserAgent(
    { ...endpoint, domain },
    { host, port, transport, ...(transport === 'tls' && { trust: trustAt(host) }) },
    username === undefined || password === undefined ? undefined : { username, password: readSecret(password) },
    signal,
    hungUp,
  )
}

/** The expiry of the registered contact, or else of the response. */
function expiryIn(answer: SipResponse): number | undefined {
  const expires = parameterIn(valueOf(answer, 'contact') ?? '', 'expires') ?? valueOf(answer, 'expires')
  return expires === undefined ? undefined : Number(expires)
}

function isGood(status: number): boolean {
  return status >= 200 && status < 300
}

/** One SIP endpoint per peer. Each tries the peers in a different order, so that they spread out after a loss. */
export function endpointsOf(target: ExpresswayTarget): SipEndpoint[] {
  const { nodes, alone } = target
  const sip = sipOf(target)
  if (!sip || alone) return []
  const peers = nodes.map(node => peerAt(node, sip))
  return peers.map((_, index) => new SipEndpoint([...peers.slice(index), ...peers.slice(0, index)], sip))
}

/** A SIP endpoint that knows only this peer. */
export function singlePeerEndpoint(
  node: ExpresswayTarget['nodes'][number],
  sip: SipAccess,
  alias?: string,
): SipEndpoint {
  return new SipEndpoint([peerAt(node, sip)], sip, alias)
}

function peerAt({ name, addresses }: ExpresswayTarget['nodes'][number], { network }: SipAccess): Peer {
  return { name, host: addresses[network] ?? '' }
}
