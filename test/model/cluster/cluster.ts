// The model cluster as faults, status commands and clients see it: a correct cluster, plus noise and one defect.
// It has no timers. Each call first catches up with the clock.
import type { Case } from '../case.ts'
import { phaseOf, type Episode } from './episode.ts'
import { Membership } from './membership.ts'
import type { Harm, ModelNode } from './node.ts'
import { PlantedDefect, type Opportunity } from './planted-defect.ts'
import { topologies } from './topology.ts'

export type { Harm }

/** A reply that is not `ok` is a clear refusal. */
export interface Reply {
  ok: boolean
  tookMs: number
}

const stepMs = 100
const latency = { usualMs: 10, impairedMs: 100, retransmittedMs: 600, slowMs: 5000 }
/** A bad status counts if it comes three times in a minute (docs/concepts.md). */
const flickerEveryMs = 45_000

export class ModelCluster {
  readonly episodes: Episode[] = []
  readonly #case: Case
  readonly #now: () => number
  readonly #membership: Membership
  readonly #defect: PlantedDefect
  readonly #records = new Map<string, string>()
  #scenario = -1
  #episode: Episode | undefined
  #flickersAt = Infinity
  #draws: number

  constructor(given: Case, now: () => number) {
    const { topology, timing, noise, seed, defect, claims } = given
    this.#case = given
    this.#now = now
    this.#membership = new Membership(topologies[topology], timing, { ...noise, seed, claims }, now())
    this.#defect = new PlantedDefect(defect)
    this.#draws = seed
  }

  get opportunities(): readonly Opportunity[] {
    return this.#defect.opportunities
  }

  beginScenario(): void {
    this.#catchUp()
    this.#scenario += 1
    this.#episode = undefined
  }

  impose(name: string, harm: Harm, peers?: string[]): void {
    const node = this.#node(name)
    this.#episodeOf(harm).harmed.add(node)
    node.harms.push({ harm, peers })
    this.#step()
  }

  lift(name: string, harm: Harm, peers?: string[]): void {
    const node = this.#node(name)
    if (harm === 'off' && node.has('off')) {
      node.boot = { count: node.boot.count + 1, at: this.#now() }
      node.isBooting = true
    }
    node.harms = node.harms.filter(one => one.harm !== harm || one.peers?.join() !== peers?.join())
    this.#step()
  }

  has(name: string, harm: Harm): boolean {
    return this.#node(name).has(harm)
  }

  /** Those that are still in force, such as `n1 off`. */
  harms(): string[] {
    return this.#membership.nodes.flatMap(({ name, harms }) => harms.map(({ harm }) => `${name} ${harm}`))
  }

  switchover(to: string): void {
    const node = this.#node(to)
    this.#episodeOf('stopped').harmed.add(this.#membership.leader)
    this.#membership.elect(node)
    this.#step()
  }

  wipe(name: string): void {
    this.#node(name).isEmpty = true
  }

  isEmpty(name: string): boolean {
    return this.#node(name).isEmpty
  }

  isReachable(name: string): boolean {
    return this.isUp(name) && !this.has(name, 'isolated')
  }

  isUp(name: string): boolean {
    return this.#node(name).isUp
  }

  boot(name: string): { count: number; at: number } {
    return this.#node(name).boot
  }

  runsService(name: string): boolean {
    return this.#node(name).runsService
  }

  isPrimary(name: string): boolean | 'hangs' {
    const node = this.#node(name)
    if (node.hangs) return 'hangs'
    return this.#defect.shows('claims-role', node) || (this.#membership.isPrimary(node) && !this.#flickers())
  }

  isHealthy(name: string): boolean | 'hangs' {
    const node = this.#node(name)
    if (node.hangs) return 'hangs'
    return this.#membership.isHealthy(node) && !this.#defect.shows('unhealthy', node) && !this.#flickers()
  }

  upstream(name: string): string | undefined {
    const node = this.#node(name)
    const follows = this.#membership.follows(node) && !this.#defect.shows('no-upstream', node)
    return follows ? this.#membership.leader.name : undefined
  }

  /** A request to the node's own endpoint, or else to the VIP. */
  request(name?: string): Reply {
    this.#catchUp()
    const node = name === undefined ? undefined : this.#node(name)
    const answers = node
      ? this.#membership.answers(node) && !this.#defect.shows('node-refuses', node)
      : this.#membership.isServing
    return this.#reply(answers && !(this.#defect.shows('some-reads-fail') && this.#random() < 1 / 3))
  }

  write(name: string, text: string): Reply {
    this.#catchUp()
    const accepts = this.#membership.isServing || this.#defect.shows('accepts-writes')
    const reply = this.#reply(accepts && !(this.#defect.shows('some-writes-fail') && this.#random() < 1 / 5))
    if (reply.ok) this.#records.set(name, text)
    const isSlow = this.#defect.shows('some-writes-slow') && this.#random() < 1 / 3
    return isSlow ? { ...reply, tookMs: latency.slowMs } : reply
  }

  /** A write to a node's own address. Without a node, the address leads nowhere. */
  writeAt(at: string | undefined, name: string, text: string): Reply {
    if (this.#case.client === 'finds-the-primary') return this.write(name, text)
    const node = at === undefined ? undefined : this.#node(at)
    if (!node) return this.#reply(false)
    if (this.#membership.commits(node) && this.#membership.isServing) return this.write(name, text)
    if (this.#membership.commits(node)) this.#records.set(name, text)
    // With the defect, the node drops this record when it rejoins.
    const isAcknowledged = this.#membership.commits(node) || this.#defect.shows('commits-alone', node)
    const blocks = !isAcknowledged && node === this.#membership.stale && this.#case.claims === 'blocking'
    return blocks || !this.isReachable(node.name) ? { ok: false, tookMs: Infinity } : this.#reply(isAcknowledged)
  }

  hasVip(name: string): boolean {
    const node = this.#node(name)
    return (node === this.#membership.leader && this.#membership.isServing) || this.#defect.shows('keeps-vip', node)
  }

  read(): Reply & { records: [name: string, text: string][] } {
    this.#catchUp()
    // The clients have stopped, and read their records back. Haywire claims nothing about what happens from now on.
    if (phaseOf(this.#membership) === 'recovered') this.#episode = undefined
    this.#step()
    const reply = this.#reply(this.#membership.isServing)
    return { ...reply, records: reply.ok ? [...this.#records] : [] }
  }

  remove(): Reply {
    this.#catchUp()
    const reply = this.#reply(this.#membership.isServing)
    if (reply.ok) this.#records.clear()
    return reply
  }

  #node(name: string): ModelNode {
    this.#catchUp()
    return this.#membership.named(name)
  }

  #catchUp(): void {
    const now = this.#now()
    while (this.#membership.now + stepMs <= now) this.#step(this.#membership.now + stepMs)
  }

  #step(now = this.#now()): void {
    const defect = this.#defect
    this.#membership.step(
      now,
      defect.shows('no-failover') ? 'failover' : defect.shows('no-rejoin') ? 'rejoin' : undefined,
    )
    const struck = defect.step(this.#membership, this.#episode)
    if (!struck) return
    const [latest = '', text] = [...this.#records].at(-1) ?? []
    if (defect.shows('takes-role')) this.#membership.elect(struck)
    if (defect.shows('record-lost')) this.#records.delete(latest)
    if (defect.shows('record-corrupt')) this.#records.set(latest, `${text}?`)
  }

  /** A fault joins the episode of the faults that are in force, and otherwise begins one. */
  #episodeOf(firstHarm: Harm): Episode {
    if (this.#episode && this.harms().length > 0) return this.#episode
    const scenario = this.#scenario
    const turn = this.episodes.filter(episode => episode.scenario === scenario).length
    this.#episode = {
      scenario,
      turn,
      from: this.#now(),
      firstHarm,
      harmed: new Set(),
      formerLeader: this.#membership.leader,
    }
    this.episodes.push(this.#episode)
    if (this.#case.noise.flickers && turn === 0) this.#flickersAt = this.#now() + this.#random() * flickerEveryMs
    return this.#episode
  }

  #reply(ok: boolean): Reply {
    const { leader } = this.#membership
    const delayMs = leader.has('blip') ? latency.retransmittedMs : leader.has('impaired') ? latency.impairedMs : 0
    const tookMs = latency.usualMs + delayMs + this.#random() * this.#case.noise.jitterMs
    return { ok: ok && !this.#defect.shows('cluster-refuses'), tookMs }
  }

  #flickers(): boolean {
    if (this.#membership.now < this.#flickersAt) return false
    this.#flickersAt = this.#membership.now + flickerEveryMs
    return true
  }

  /** Park and Miller's generator. */
  #random(): number {
    this.#draws = ((this.#draws + 1) * 48_271) % 2_147_483_647
    return this.#draws / 2_147_483_647
  }
}
