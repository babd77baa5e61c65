// Follows the nodes' roles while a scenario runs. If two claim the same role, it asks each to commit a record, and
// reads which addresses they hold.
import type { ScenarioView } from '../../../check.ts'
import { localAddressesProbe } from '../../../checks/analysis/shared-addresses.ts'
import { ended, faultsOf, type FaultTimeline } from '../../../checks/analysis/faults.ts'
import { mayKeepClaim } from '../../../checks/tolerances/stale-claim.ts'
import { everyPeriod } from '../../../probes/schedule.ts'
import { dataNodesOf } from '../../../target/target.ts'
import { now } from '../../../time/clock.ts'
import type { Observer, ObserverParts } from '../../contract/observer.ts'
import { fences } from '../fencing/index.ts'
import { holdsService, type NodeWord } from '../on-nodes.ts'
import { sharedEndpointsOf } from '../registers/places.ts'
import { paces } from '../sampler/pace.ts'
import type { GenericTarget } from '../target.ts'
import { shardsOf } from '../topology/shard-members.ts'
import { DirectWrites } from './direct-writes.ts'
import { localAddressesOf } from './local-addresses.ts'

const lookEveryMs = 100
const addressesEveryMs = 2000
/** A node that has not answered for this long may be down. */
const currentMs = paces.flight.longestRestMs + 1000

/** The latest of a node's consecutive answers "primary" began at `t`, and the first had ended by `since`. */
interface Claim {
  node: string
  since: number
  t: number
}

export class ClaimantWatch implements Observer {
  readonly name = 'the nodes that claim the primary role'
  readonly #parts: ObserverParts<GenericTarget>
  readonly #writes: DirectWrites | undefined
  readonly #over = new AbortController()
  /** by service, and then by node */
  readonly #claims = new Map<string | undefined, Map<string, Claim>>()
  /** the nodes whose addresses have to be read once more, when they are rivals no longer */
  #rivals: string[] = []
  #addresses = { dueAt: 0, reading: Promise.resolve() }
  #known: { t: number; faults: FaultTimeline[]; asksEarly: boolean } = { t: 0, faults: [], asksEarly: false }

  constructor(parts: ObserverParts<GenericTarget>) {
    this.#parts = parts
    // With fencing, two claims fail whatever the nodes commit, and writes to both would only make the repair harder.
    const writeTo = fences(parts.access.target) ? undefined : parts.writeTo
    this.#writes = writeTo && new DirectWrites(writeTo, parts.history.clock, shardsOf(parts.access.target).length)
    const { services } = parts.access.target
    for (const service of services ? Object.keys(services) : [undefined]) this.#claims.set(service, new Map())
  }

  async start(): Promise<void> {
    everyPeriod(lookEveryMs, () => this.#look(), { clock: this.#parts.history.clock, signal: this.#over.signal })
  }

  async stop(): Promise<void> {
    this.#over.abort()
    await this.#addresses.reading
    await this.#recordAddresses(this.#rivals)
  }

  #look(): void {
    this.#followFaults()
    const byService = [...this.#claims].map(([service, claims]) => this.#update(service, claims))
    const rivals = byService.map(rivalsAmong)
    this.#readAddresses([...new Set(rivals.flat())])
    const claimants = byService.flat().map(({ node }) => node)
    // An overlap may be over before it has been reported, so a partitioned primary is asked from the start.
    const partitioned = claimants.filter(node => this.#known.asksEarly && this.#has(node, 'cut-apart'))
    const isReached = (node: string): boolean => !this.#has(node, 'cut-off', 'off', 'frozen')
    this.#writes?.ask({
      rivals: rivals.map(nodes => nodes.filter(isReached)),
      partitioned: partitioned.filter(isReached),
      intact: claimants.filter(node => !this.#known.faults.some(fault => fault.node === node)),
    })
  }

  #followFaults(): void {
    const t = this.#parts.facts.lastEvent('fault')
    const view = t === this.#known.t ? undefined : this.#parts.soFar?.()
    const asksEarly = view !== undefined && mayKeepClaim(view) && clientsPickNodes(this.#parts.access.target)
    if (view) this.#known = { t, faults: harmsInForce(view), asksEarly }
  }

  #has(node: string, ...effects: FaultTimeline['effect'][]): boolean {
    return this.#known.faults.some(fault => fault.node === node && effects.includes(fault.effect))
  }

  #update(service: string | undefined, claims: Map<string, Claim>): Claim[] {
    const { facts, history, access } = this.#parts
    for (const { name: node } of dataNodesOf(access.target.nodes)) {
      const [latest] = ['flight', 'word']
        .flatMap(probe => facts.lastSample(probe, node) ?? [])
        .filter(({ value }) => value !== undefined)
        .sort((a, b) => b.t - a.t)
      const { t = -Infinity, tookMs = 0, value = {} } = latest ?? {}
      if (now(history.clock) - t - tookMs < currentMs && holdsService(value as NodeWord, service))
        claims.set(node, { node, since: claims.get(node)?.since ?? t + tookMs, t })
      else claims.delete(node)
    }
    return [...claims.values()]
  }

  /** The reading afterwards tells an address that moves from one that both always have, such as Docker's bridge. */
  #readAddresses(rivals: string[]): void {
    const { clock } = this.#parts.history
    if (now(clock) < this.#addresses.dueAt || rivals.length + this.#rivals.length === 0) return
    const reading = this.#recordAddresses([...new Set([...rivals, ...this.#rivals])]).then(() => {
      this.#addresses.dueAt = now(clock) + addressesEveryMs
    })
    this.#rivals = rivals
    this.#addresses = { dueAt: Infinity, reading }
  }

  async #recordAddresses(nodes: string[]): Promise<void> {
    const { access, history } = this.#parts
    const t = now(history.clock)
    const record = async (node: string): Promise<void> => {
      const addresses = await localAddressesOf(access, node)
      const sample = { type: 'sample' as const, probe: localAddressesProbe, node, t, tookMs: now(history.clock) - t }
      if (addresses) history.append({ ...sample, value: { addresses } })
    }
    await Promise.all(nodes.map(record))
  }
}

/** A primary that has just handed over may not have said so yet. It is a standby, and must get no write. */
function rivalsAmong(claims: Claim[]): string[] {
  const isConfirmed = (earlier: Claim, later: Claim): boolean => earlier.since <= later.since && earlier.t > later.since
  return claims
    .filter(one => claims.some(other => other !== one && (isConfirmed(one, other) || isConfirmed(other, one))))
    .map(({ node }) => node)
}

/** A proxy or VIP may keep all clients from a partitioned primary, whose data a write would then make diverge. */
function clientsPickNodes(target: GenericTarget): boolean {
  return sharedEndpointsOf(target).length === 0 && !target.nodes.some(({ role }) => role === 'proxy')
}

function harmsInForce(view: ScenarioView): FaultTimeline[] {
  return faultsOf(view).filter(fault => fault.effect !== 'unharmed' && ended(fault) === Infinity)
}
