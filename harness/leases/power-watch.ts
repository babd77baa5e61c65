// Notices when something other than Haywire powers a node off or on, or reboots it, as a cluster does when it fences.
// A node that went off during a fault is powered on again at the heal.
import { setTimeout as pause } from 'node:timers/promises'
import type { Effect, HistoryWriter, PowerEvent } from '../history/history.ts'
import { message } from '../message.ts'
import { messageOf } from '../text/error-text.ts'
import { now } from '../time/clock.ts'
import { limited } from '../time/deadline.ts'
import { AfterBoot } from './after-boot.ts'
import { bootProbe, powerProbe, readBoot, type Boot, type PowerSample } from './boot.ts'
import { awaitBoot, powerOn, sayNotBack, type FencedNodes } from './fenced-nodes.ts'
import { noted, type PowerPhase } from './journal.ts'
import { inspectionTimeoutMs, lateFencingMs, powerEveryMs } from './limits.ts'
import { lacksShell } from '../own-commands.ts'
import { hasContainers } from '../target/target.ts'

const bootEveryMs = 1000
/** A node that answers has power, so its power driver is asked only after this much silence. */
const usualSilentMs = 1500
/** A node that is found off this soon after the last heal may have gone off before it: two polls of a BMC. */
const noticedWithinMs = 10_000

/** What the watch knows about one of Haywire's faults. Its lease fills in the times, on the history's clock. */
export interface WatchedFault {
  id: string
  node: string
  effect: Effect
  /** its node has crashed, so only a new boot shows that the fault has ended */
  keepsPower?: true
  removesPod?: true
  /** a user's proof tells when its node is back */
  isCustom?: true
  /** Whether it is known to be over before its heal. Absent for a fault with no lasting state. */
  hasEnded?(): Promise<boolean>
  requestedAt: number
  provenAt?: number
  healingAt?: number
  closedAt?: number
  /** set by the watch: when the fault's node was powered on or rebooted, which ended it */
  cutShortAt?: number
}

interface WatchedNode {
  name: string
  state: 'up' | 'off' | 'booting'
  /** when it entered that state */
  since: number
  boot?: string
  /** when it was last found in a new boot */
  bootSeenAt: number
  answeredAt: number
  /** when its power driver last reported the power that fits `state` */
  confirmedAt: number
  /** the last time that it was found to have gone down */
  downAt: number
  /** it went off during a fault */
  isOwedPower: boolean
  /** Haywire has powered it on, and has not yet waited for it */
  isAwaited: boolean
  /** Each kind of work is done in order, so that an old answer never overwrites a newer one. */
  queues: Record<'boot' | 'power', Promise<unknown>>
}

type WatchParts = FencedNodes & { history: HistoryWriter; silentMs?: number }

/** What leases and the runner need of a watch. Pods have another one. */
export type BootWatch = Pick<PowerWatch, keyof PowerWatch>

export class PowerWatch implements Disposable {
  readonly afterBoot: AfterBoot
  readonly #parts: WatchParts
  readonly #nodes: WatchedNode[]
  readonly #faults: WatchedFault[] = []
  readonly #over = new AbortController()

  constructor(parts: Omit<WatchParts, 'by'>) {
    this.#parts = { ...parts, by: 'harness' }
    this.afterBoot = new AfterBoot(this.#parts)
    this.#nodes = parts.access.target.nodes.map(({ name }) => ({
      name,
      state: 'up',
      since: -Infinity,
      bootSeenAt: -Infinity,
      answeredAt: -Infinity,
      confirmedAt: -Infinity,
      downAt: -Infinity,
      isOwedPower: false,
      isAwaited: false,
      queues: { boot: Promise.resolve(), power: Promise.resolve() },
    }))
  }

  /** Notes each node's boot, and watches the nodes until `stop()`. Never rejects. */
  async start(): Promise<void> {
    const { power } = this.#parts.access.target
    await Promise.all(
      this.#nodes.map(async node => {
        await this.#sampleBoot(node)
        await this.#lookAtPower(node)
        if (power) this.#journal(node, lastSeen(node) > -Infinity ? 'on' : 'left')
        void this.#repeat(bootEveryMs, () => this.#lookAtProof(node))
        // A node without a shell has no boot id, and may allow few logins.
        const isBare = lacksShell(this.#parts.access.target, node.name)
        void this.#repeat(bootEveryMs, async () => (!isBare || node.state !== 'up') && this.#lookAtBoot(node))
        void this.#repeat(bootEveryMs, async () => node.state !== 'up' && this.#draw(node, node.state))
        if (power) void this.#repeat(powerEveryMs({ power }), () => this.#lookAtPower(node))
      }),
    )
    // If this fails, the first fault tries again.
    await this.afterBoot.begin(this.#over.signal).catch(() => undefined)
  }

  /** Notes each node's boot once more, so that no reboot is missed. Never rejects. */
  async stop(): Promise<void> {
    await Promise.all(this.#nodes.map(node => this.#sampleBoot(node).then(() => this.#lookAtPower(node))))
    await this.afterBoot.end(this.#over.signal)
    this[Symbol.dispose]()
  }

  [Symbol.dispose](): void {
    this.#over.abort(new Error('the scenario is over'))
  }

  /** Call it before the fault is injected. */
  add(fault: WatchedFault): void {
    this.#faults.push(fault)
  }

  /** The nodes whose fault the cluster has ended by a reboot, and that the scenario still takes for lost. */
  get returnedEarly(): string[] {
    return returnedEarlyAmong(this.#faults)
  }

  /** Looks at the fault's node now. True if the node was powered off or on, or rebooted, during the fault. */
  async explainsEndOf(fault: WatchedFault): Promise<boolean> {
    const node = this.#nodes.find(({ name }) => name === fault.node)
    if (!node) return false
    await Promise.all([this.#lookAtBoot(node), this.#lookAtPower(node)])
    await this.#lookAtProof(node)
    return fault.cutShortAt !== undefined || node.downAt > fault.requestedAt
  }

  /** Powers the node on if it went off during a fault. It does not wait for the boot, which a fault may still hide. */
  async powerOn(name: string, signal?: AbortSignal): Promise<void> {
    const node = this.#nodes.find(one => one.name === name)
    if (!node) return
    await this.#lookAtPower(node)
    await inTurn(node, 'power', async () => {
      if (!node.isOwedPower) return
      const after = this.#now
      const isOn = await powerOn(name, this.#parts, signal)
      node.isOwedPower = false
      node.isAwaited = isOn
      if (isOn && node.state === 'off') this.#wentOn(node, { after, t: this.#now, byHaywire: true })
    })
  }

  /**
   * Powers on every node that went off during a fault, and waits for its boot and its `afterBoot`. Returns those that
   * are not back.
   */
  async bringBack(signal?: AbortSignal): Promise<string[]> {
    const left = await Promise.all(
      this.#nodes.map(async node => {
        try {
          await this.powerOn(node.name, signal)
          if (!node.isAwaited) return []
          await awaitBoot(node.name, this.#parts, signal)
          node.isAwaited = false
          return []
        } catch (error) {
          return [sayNotBack(node.name, error)]
        }
      }),
    )
    const lost = this.#nodes.filter((_, index) => left[index]?.length).map(({ name }) => name)
    return [...left.flat(), ...(await this.afterBoot.onAll(lost, signal)).left]
  }

  get #now(): number {
    return now(this.#parts.history.clock)
  }

  async #repeat(everyMs: number, work: () => Promise<unknown>): Promise<void> {
    const { signal } = this.#over
    while (await pause(everyMs, true, { signal, ref: false }).catch(() => false)) await work()
  }

  async #sampleBoot(node: WatchedNode): Promise<void> {
    const t = this.#now
    const seen = await this.#lookAtBoot(node)
    noted(() => this.#parts.history.append({ type: 'sample', t, probe: bootProbe, node: node.name, ...seen }))
  }

  #lookAtBoot(node: WatchedNode): Promise<{ value: { boot: string } } | { error: string }> {
    return inTurn(node, 'boot', async () => {
      const asked = this.#now
      const boot = await readBoot(this.#parts.access, node.name, this.#over.signal)
      await this.#answered(node, asked, boot)
      return boot ? { value: { boot: boot.id } } : { error: 'it has no /proc/sys/kernel/random/boot_id' }
    }).catch((error: unknown) => ({ error: messageOf(error) }))
  }

  async #answered(node: WatchedNode, asked: number, boot: Boot | undefined): Promise<void> {
    const isNew = boot !== undefined && node.boot !== undefined && boot.id !== node.boot
    const t = this.#now
    const bootedAt = isNew ? Math.max(node.answeredAt, t - boot.ageMs) : t
    // Otherwise this is a last answer from before the node went off.
    const hasReturned = isNew || asked > node.since
    if (node.state === 'off' && hasReturned)
      this.#wentOn(node, { after: Math.min(node.confirmedAt, bootedAt), t: Math.max(node.since, bootedAt) })
    else if (node.state === 'up' && isNew) this.#rebooted(node, bootedAt)
    node.boot = boot?.id ?? node.boot
    if (isNew) node.bootSeenAt = t
    node.answeredAt = asked
    const hasBooted = node.state === 'booting' && hasReturned
    if (hasBooted) await this.#isBack(node)
    if (isNew || (hasBooted && !boot)) void this.afterBoot.tryOn(node.name, this.#over.signal, { waits: true })
  }

  #rebooted(node: WatchedNode, t: number): void {
    const after = node.answeredAt
    const held = this.#holdingOff(node, t, t)
    if (held) return this.#wentOn(node, { after: held.provenAt ?? after, t }, held)
    if (this.#isOwnDoing(node, after, t)) return
    Object.assign(node, { state: 'booting', since: t, downAt: t })
    const detail = hasContainers(this.#parts.access.target)
      ? message('state.container-restarted', 'the container of {node} exited and restarted', { node: node.name })
      : message('state.was-rebooted', '{node} rebooted, not by Haywire', { node: node.name })
    this.#record(node, { action: 'reboot', after, t, detail })
    for (let then = after; then < t; then += bootEveryMs) this.#draw(node, 'off', then)
  }

  async #isBack(node: WatchedNode): Promise<void> {
    const { since } = node
    const t = this.#now
    node.state = 'up'
    const older = this.#faults.filter(
      fault => fault.node === node.name && fault.effect !== 'off' && isActive(fault, since, since),
    )
    const ended = (await Promise.all(older.map(async fault => ((await fault.hasEnded?.()) ? [fault] : [])))).flat()
    for (const fault of ended) fault.cutShortAt = since
    const values = { node: node.name }
    this.#record(node, {
      action: 'back',
      after: since,
      t,
      detail:
        ended.length === 0
          ? message('state.is-back', '{node} has booted', values)
          : message('state.is-back-without-fault', '{node} has booted, which has ended the fault on it', values),
      ...(ended.length > 0 && { endedFaults: ended.map(({ id }) => id) }),
    })
    this.#draw(node, 'rebooted')
  }

  /** A requested reboot may be over before it is proven, and a node without a shell shows no boots. */
  async #lookAtProof(node: WatchedNode): Promise<void> {
    const asked = this.#now
    const held = this.#holdingOff(node, asked, asked)
    if (!held?.isCustom || (node.boot !== undefined && node.bootSeenAt < held.requestedAt)) return
    const hasEnded = node.boot !== undefined || (await held.hasEnded?.())
    if (!hasEnded || !isActive(held, asked, this.#now)) return
    this.#wentOn(node, { after: held.provenAt ?? asked, t: asked }, held)
  }

  /** A driver that fails says nothing, so the node's silence stays unexplained. */
  #lookAtPower(node: WatchedNode): Promise<void> {
    const { access, silentMs = usualSilentMs } = this.#parts
    return inTurn(node, 'power', async () => {
      const asked = this.#now
      const isHeld = this.#holdingPower(node, asked, asked) !== undefined
      if (!access.target.power || (asked - node.answeredAt < silentMs && !isHeld)) return
      using limit = limited(inspectionTimeoutMs(access.target), this.#over.signal)
      const { status, freezer, finishReboot } = access.power(node.name)
      const isOff = (await status(limit.signal)) === 'off'
      if (isOff && access.target.twin && (await finishReboot?.(limit.signal))) return
      const mayBeFrozen = this.#faults.some(({ node: name, effect }) => name === node.name && effect === 'frozen')
      // Many drivers report a suspended machine as off.
      if (isOff && !(mayBeFrozen && (await freezer?.frozen(limit.signal)))) this.#seenOff(node, asked)
      else this.#seenOn(node, asked)
    }).catch(() => undefined)
  }

  #seenOff(node: WatchedNode, asked: number): void {
    const t = this.#now
    const after = lastSeen(node)
    if (node.state === 'off') node.confirmedAt = asked
    // It has answered since, was never seen on, or Haywire itself has switched it off.
    if (node.state === 'off' || after > asked || after === -Infinity || this.#isOwnDoing(node, asked, t)) return
    const isInFault = this.#faults.some(
      fault =>
        (fault.requestedAt <= after || (fault.node === node.name && fault.provenAt !== undefined)) &&
        mayCauseFencingUntil(fault, node) >= Math.max(after, t - noticedWithinMs),
    )
    Object.assign(node, { state: 'off', since: t, confirmedAt: asked, downAt: t, isOwedPower: isInFault })
    this.#journal(node, isInFault ? 'fenced' : 'left')
    const detail = sayWentOff(node.name, {
      isInFault,
      isContainer: this.#parts.access.target.power?.driver === 'engine',
    })
    this.#record(node, { action: 'off', after, t, detail })
    this.#draw(node, 'off')
    if (isInFault && this.#faults.every(({ closedAt }) => closedAt !== undefined)) void this.bringBack()
  }

  #seenOn(node: WatchedNode, asked: number): void {
    const t = this.#now
    const held = this.#holdingPower(node, asked, t)
    if (held) this.#wentOn(node, { after: held.provenAt ?? asked, t }, held)
    else if (node.state === 'off') this.#wentOn(node, { after: node.confirmedAt, t })
    node.confirmedAt = asked
  }

  /** `held` is the fault of Haywire's that had kept the node off. */
  #wentOn(node: WatchedNode, event: Pick<PowerEvent, 'after' | 't' | 'byHaywire'>, held?: WatchedFault): void {
    Object.assign(node, { state: 'booting', since: event.t, confirmedAt: event.t, isOwedPower: false })
    if (held) held.cutShortAt = event.t
    if (!event.byHaywire && this.#parts.access.target.power) this.#journal(node, 'on')
    const detail = event.byHaywire
      ? message('state.powered-on-at-heal', 'Haywire powered {node} on again', { node: node.name })
      : sayPoweredOn(node.name, held)
    this.#record(node, { action: 'on', ...event, detail, ...(held && { endedFaults: [held.id] }) })
  }

  /** The fault that should have kept the node off from `from` to `to`. */
  #holdingOff({ name }: WatchedNode, from: number, to: number): WatchedFault | undefined {
    return this.#faults.find(
      fault => fault.node === name && fault.effect === 'off' && fault.hasEnded && isActive(fault, from, to),
    )
  }

  /** The same, if its power driver should have reported it as off. */
  #holdingPower(node: WatchedNode, from: number, to: number): WatchedFault | undefined {
    const held = this.#holdingOff(node, from, to)
    return held?.keepsPower ? undefined : held
  }

  /** Whether a fault that switches or reboots the node was under way between those times. */
  #isOwnDoing({ name }: WatchedNode, from: number, to: number): boolean {
    return this.#faults.some(
      ({ node, effect, requestedAt, closedAt, cutShortAt }) =>
        node === name &&
        ['off', 'restarted', 'upgraded'].includes(effect) &&
        requestedAt <= to &&
        (cutShortAt ?? closedAt ?? Infinity) >= from,
    )
  }

  #record({ name }: WatchedNode, { after, ...event }: Omit<PowerEvent, 'type' | 'node'>): void {
    noted(() => this.#parts.history.append({ type: 'power', node: name, after: Number(after.toFixed(3)), ...event }))
  }

  #draw({ name }: WatchedNode, state: PowerSample['state'], t = this.#now): void {
    const exited = state === 'off' && hasContainers(this.#parts.access.target)
    const value: PowerSample = { state, ...(exited && { exited }) }
    noted(() => this.#parts.history.append({ type: 'sample', t, probe: powerProbe, node: name, value }))
  }

  #journal({ name }: WatchedNode, phase: PowerPhase): void {
    const entry = { type: 'power', node: name, phase, by: 'harness' } as const
    noted(() => this.#parts.journal.append(entry, { durable: phase !== 'on' }))
  }
}

export function returnedEarlyAmong(faults: WatchedFault[]): string[] {
  return faults.flatMap(({ node, cutShortAt, healingAt }) =>
    cutShortAt !== undefined && healingAt === undefined ? node : [],
  )
}

/** A container also stops if its process exits. */
function sayWentOff(node: string, { isInFault, isContainer }: { isInFault: boolean; isContainer: boolean }): string {
  if (isContainer)
    return isInFault
      ? message('state.container-exited', 'the container of {node} exited', { node })
      : message(
          'state.container-is-left-off',
          'the container of {node} exited outside a fault, so Haywire does not start it',
          { node },
        )
  return isInFault
    ? message('state.was-powered-off', '{node} was powered off, not by Haywire', { node })
    : message('state.is-left-off', '{node} was powered off outside a fault, so Haywire leaves it off', { node })
}

function sayPoweredOn(node: string, held: WatchedFault | undefined): string {
  if (!held) return message('state.was-powered-on', '{node} was powered on, not by Haywire', { node })
  return held.keepsPower && !held.isCustom
    ? message('state.was-rebooted', '{node} rebooted, not by Haywire', { node })
    : message('state.powered-on-early', '{node} was powered on, not by Haywire, which has ended the fault', { node })
}

function inTurn<T>({ queues }: WatchedNode, queue: keyof WatchedNode['queues'], work: () => Promise<T>): Promise<T> {
  const done = queues[queue].then(work)
  queues[queue] = done.catch(() => undefined)
  return done
}

/** The last time at which a node that is not off was known to have power. */
function lastSeen({ answeredAt, confirmedAt }: WatchedNode): number {
  return Math.max(answeredAt, confirmedAt)
}

/** A node that the fault harmed may still be fenced for it shortly after the heal. */
function mayCauseFencingUntil({ node, effect, closedAt = Infinity }: WatchedFault, { name }: WatchedNode): number {
  return closedAt + (node === name && effect !== 'unharmed' ? lateFencingMs : 0)
}

/** Whether the fault was proven before `from`, and nothing had begun to end it by `to`. */
export function isActive(
  { provenAt = Infinity, healingAt = Infinity, cutShortAt }: WatchedFault,
  from: number,
  to: number,
): boolean {
  return provenAt < from && to < healingAt && cutShortAt === undefined
}
