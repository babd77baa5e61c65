// Captures ARP for an address on the test host. Each reply also updates this host's ARP cache, which would hide the
// outage after an unannounced takeover. So it asks only when told to, or when the cache has just learned another owner.
import { lookup } from 'node:dns/promises'
import { once } from 'node:events'
import { isIPv6 } from 'node:net'
import { networkInterfaces } from 'node:os'
import { createInterface } from 'node:readline'
import { setTimeout as pause } from 'node:timers/promises'
import type { Endpoint } from '../endpoints/endpoint.ts'
import type { ArpFrame } from '../history/schema/endpoint-samples.ts'
import { startGroup, type ProcessGroup } from '../host/process-group.ts'
import { namesOf, type TargetNode } from '../target/target.ts'
import { isInSubnet } from '../text/ip-address.ts'
import { now, sinceStart } from '../time/clock.ts'
import type { Line } from './from-client.ts'
import { runFromStdin, scriptOnNode } from './on-node.ts'
import type { Sampling } from './sampling.ts'

type Recorder = Pick<Sampling, 'clock' | 'emit'>

/** The listeners of one machine take turns to send a frame. */
interface Turn {
  place: number
  of: number
}

/** How long each request waits for replies. */
const waitMs = 250
/** The request is repeated while nobody answers, or two nodes do: that may be a handover. */
const mostRequests = 8
/** A later reply may be one to the kernel, which asks only the owner that it knows. */
const replyMs = 1000

const script = 'owner-watch.py'
const addClient = "add `client`, a machine on the address's network"

/** Undefined if the address is no VIP, or is out of ARP's reach. In the second case, a sample says why. */
export async function listenForArp(
  { name, host, via }: Endpoint,
  nodes: readonly TargetNode[],
  recorder: Recorder,
  turn: Turn = { place: 0, of: 1 },
): Promise<ArpListener | undefined> {
  const decline = (error: string): undefined => {
    recordFailure(recorder, name, error)
  }
  const isOfNode = (address: string): boolean => nodes.some(node => namesOf(node).includes(address))
  if (isOfNode(host)) return undefined
  // Behind a jump host, the same address may belong to another machine on this host's network.
  if (via) return decline(`the test host reaches it through a jump host (${addClient})`)
  const { address } = await lookup(host).catch(() => ({ address: host }))
  const cards = Object.values(networkInterfaces()).flatMap(own => own ?? [])
  const card = cards.find(({ cidr }) => cidr && isInSubnet(address, cidr))
  if (isOfNode(address) || card?.internal || card?.address === address) return undefined
  if (isIPv6(address)) return decline('IPv6 has no ARP, and neighbour discovery is not captured')
  if (!card?.cidr) return decline(`the test host is not on its network (${addClient})`)
  const neighbours = nodes.flatMap(node =>
    Object.values(node.addresses).flatMap(own => (isInSubnet(own, card.cidr ?? '') ? [[own, node.name]] : [])),
  )
  if (neighbours.length === 0) return decline('no node has an address on its network')
  const listener = new ArpListener(
    { name, address, own: card.address, nodes: Object.fromEntries(neighbours), turn },
    recorder,
  )
  await listener.ask()
  return listener
}

function recordFailure({ clock, emit }: Recorder, endpoint: string, error: string): void {
  emit({ t: now(clock), probe: `${endpoint}-arp`, from: 'harness', error })
}

export class ArpListener {
  /** whether another machine has announced the address since the last request */
  hasMoved = false
  readonly #name: string
  readonly #recorder: Recorder
  readonly #group: ProcessGroup
  readonly #exited: Promise<unknown>
  /** the MAC address that this host's cache has, if that is certain */
  #owner: string | undefined
  /** the node of each MAC address that has answered the latest request */
  readonly #answers = new Map<string, string | null>()
  #hasAnswers = false
  #askedAt = -Infinity
  #asking: Promise<void> | undefined
  #done = (): void => undefined

  constructor(options: { name: string; address: string; own: string; nodes: object; turn: Turn }, recorder: Recorder) {
    this.#name = options.name
    this.#recorder = recorder
    const code = scriptOnNode(script)
    const command = runFromStdin(code, script, { ...options, onRequest: true })
    this.#group = startGroup(['sh', '-c', command], { env: {}, folder: undefined, keepsInput: true })
    const { child } = this.#group
    this.#exited = Promise.allSettled([once(child, 'close')])
    child.stderr.resume()
    createInterface(child.stdout).on('line', line => line.startsWith('{') && this.#hear(JSON.parse(line) as Line))
    child.stdin?.write(code)
  }

  /** Asks by broadcast, so that every owner answers. */
  ask(): Promise<void> {
    return (this.#asking ??= this.#askAll().finally(() => (this.#asking = undefined)))
  }

  /** Records why, if the capture is incomplete. */
  async stop(): Promise<void> {
    await this.#asking
    this.#group.child.stdin?.end()
    await this.#exited
    const failure = this.#failure()
    if (failure) recordFailure(this.#recorder, this.#name, failure)
  }

  #failure(): string | undefined {
    const hasRun = this.#group.child.exitCode === 0
    if (this.#hasAnswers) return hasRun ? undefined : 'the capture on the test host ended early'
    return hasRun
      ? 'no machine answered a request from the test host'
      : `the test host needs Python 3.6 and raw sockets (run as root, or ${addClient})`
  }

  async #askAll(): Promise<void> {
    this.hasMoved = false
    await this.#tell('ask-nodes')
    for (let sent = 0; sent < mostRequests && this.#group.child.exitCode === null; sent++) {
      this.#answers.clear()
      // The request waits for its turn.
      this.#askedAt = Infinity
      await this.#tell('ask')
      this.#askedAt = now(this.#recorder.clock)
      await pause(waitMs)
      await this.#tell()
      if (this.#answers.size > 0 && new Set(this.#answers.values().filter(Boolean)).size < 2) break
    }
    const [first = this.#owner, second] = this.#answers.keys()
    this.#owner = second === undefined ? first : undefined
  }

  /** Resolves once the script has carried out the commands, and all that it printed before has been heard. */
  async #tell(...commands: string[]): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>()
    this.#done = resolve
    this.#group.child.stdin?.write([...commands, 'clock', ''].join('\n'))
    await Promise.race([promise, this.#exited])
  }

  #hear({ ns, ...line }: Line): void {
    if ('clock' in line) return this.#done()
    if (line.value === undefined) return
    const { mac, node, kind } = line.value as ArpFrame
    const t = sinceStart(this.#recorder.clock, BigInt(ns))
    const isAnswer = kind === 'reply' && t - this.#askedAt < replyMs
    if (isAnswer || kind !== 'reply') this.#recorder.emit({ t, from: 'harness', ...line })
    if (isAnswer) {
      this.#hasAnswers = true
      this.#answers.set(mac, node)
    } else if (kind === 'gratuitous') {
      this.hasMoved ||= mac !== this.#owner
      this.#owner = mac
    } else if (mac !== this.#owner) void this.ask()
  }
}
