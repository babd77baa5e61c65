// Notices when a member's container exits or its pod is replaced. Unless one of Haywire's faults did that, it is a
// crash. Kubernetes restarts a member by itself, so this watch switches nothing on.
import type { HistoryWriter, PowerEvent } from '../history/history.ts'
import { isCrashLooping, stateOf } from './container-state.ts'
import { membersOf, type MemberPod } from './members.ts'
import { sampleThrottling } from './throttling.ts'
import { message } from '../message.ts'
import { messageOf } from '../text/error-text.ts'
import { now } from '../time/clock.ts'
import { AfterBoot } from '../leases/after-boot.ts'
import { bootProbe, powerProbe, type PowerSample } from '../leases/boot.ts'
import type { FencedNodes } from '../leases/fenced-nodes.ts'
import { noted } from '../leases/journal.ts'
import { isActive, returnedEarlyAmong, type BootWatch, type WatchedFault } from '../leases/power-watch.ts'

const lookEveryMs = 500
/** A kubelet lists its containers every second, and then has to report an exit to the API server. */
const reportedWithinMs = 3000

interface Member {
  name: string
  /** its pod when its latest container was first seen, and the time of that */
  pod: MemberPod
  since: number
  terminatingSince?: number
  /** why that container no longer runs */
  down?: 'fault' | 'crash'
  /** the fault that stopped the previous container, and that this one ends */
  outlives?: WatchedFault | undefined
}

type Parts = FencedNodes & { history: HistoryWriter }

export class RestartWatch implements BootWatch {
  readonly afterBoot: AfterBoot
  readonly #parts: Parts
  readonly #members = new Map<string, Member>()
  readonly #faults: WatchedFault[] = []
  readonly #over = new AbortController()
  /** the returns that are not recorded yet */
  #returns: Promise<unknown> = Promise.resolve()

  constructor(parts: Omit<Parts, 'by'>) {
    this.#parts = { ...parts, by: 'harness' }
    this.afterBoot = new AfterBoot(this.#parts)
  }

  async start(): Promise<void> {
    await this.#sampleContainers()
    const changes = membersOf(this.#parts.access.target).onChange((name, pod) => this.#see(name, pod))
    const timer = setInterval(() => this.#members.forEach(member => this.#follow(member)), lookEveryMs).unref()
    this.#over.signal.addEventListener('abort', () => {
      changes[Symbol.dispose]()
      clearInterval(timer)
    })
    await sampleThrottling(this.#parts, this.#over.signal)
    // If this fails, the first fault tries again.
    await this.afterBoot.begin(this.#over.signal).catch(() => undefined)
  }

  async stop(): Promise<void> {
    await this.#sampleContainers()
    await sampleThrottling(this.#parts, this.#over.signal)
    await this.#returns
    await this.afterBoot.end(this.#over.signal)
    this[Symbol.dispose]()
  }

  [Symbol.dispose](): void {
    this.#over.abort(new Error('the scenario is over'))
  }

  add(fault: WatchedFault): void {
    this.#faults.push(fault)
  }

  get returnedEarly(): string[] {
    return returnedEarlyAmong(this.#faults)
  }

  async explainsEndOf(fault: WatchedFault): Promise<boolean> {
    await this.#returns
    return fault.cutShortAt !== undefined || (this.#members.get(fault.node)?.down === 'crash' && isInContainer(fault))
  }

  powerOn(): Promise<void> {
    return Promise.resolve()
  }

  async bringBack(signal?: AbortSignal): Promise<string[]> {
    return (await this.afterBoot.onAll([], signal)).left
  }

  get #now(): number {
    return now(this.#parts.history.clock)
  }

  async #sampleContainers(): Promise<void> {
    const { access, history } = this.#parts
    for (const { name } of access.target.nodes) {
      const seen = await membersOf(access.target)
        .podOf(name, this.#over.signal)
        .then(pod => {
          this.#see(name, pod)
          return pod?.containerId ? { value: { boot: pod.containerId } } : { error: 'it has no container' }
        })
        .catch((error: unknown) => ({ error: messageOf(error) }))
      noted(() => history.append({ type: 'sample', probe: bootProbe, node: name, ...seen }))
    }
  }

  #see(name: string, pod: MemberPod | undefined): void {
    const member = this.#members.get(name)
    if (!member) return void (pod && this.#members.set(name, { name, pod, since: -Infinity }))
    const isSamePod = pod?.uid === member.pod.uid
    if (isSamePod && pod.terminating) member.terminatingSince ??= this.#now
    const isNew = pod !== undefined && hasStarted(pod) && (!isSamePod || pod.containerId !== member.pod.containerId)
    if (!member.down && (isNew || !pod?.running)) this.#wentDown(member, pod)
    if (!isNew) return
    const next = this.#started(member, pod)
    // It may exit before it is ever reported as running.
    if (!pod.running) this.#wentDown(next, pod)
  }

  #wentDown(member: Member, pod: MemberPod | undefined): void {
    member.down = this.#stoppedBy(member) ? 'fault' : 'crash'
    if (member.down === 'fault') return
    const { name: node, since, terminatingSince } = member
    const t = this.#now
    const requests = this.#faults.flatMap(fault => (fault.node === node ? fault.requestedAt : []))
    const after = terminatingSince ?? Math.max(t - reportedWithinMs, since, ...requests)
    const crash = terminatingSince !== undefined || pod?.uid !== member.pod.uid ? 'pod' : 'container'
    const detail =
      crash === 'pod'
        ? message('state.pod-removed', 'the pod of {node} was removed, not by Haywire', { node })
        : message('state.container-exited', 'the container of {node} exited', { node })
    this.#record({ node, action: 'off', after, t, crash, detail })
  }

  #started(previous: Member, pod: MemberPod): Member {
    const { name } = previous
    const fault = previous.down === 'fault' ? this.#stoppedBy(previous) : undefined
    const hasEscaped = fault?.removesPod ? pod.uid !== previous.pod.uid : pod.worker !== previous.pod.worker
    const outlives = hasEscaped && fault?.effect !== 'upgraded' ? fault : undefined
    const member: Member = { name, pod, since: this.#now, outlives }
    this.#members.set(name, member)
    if (previous.down === 'crash')
      this.#returns = Promise.all([this.#returns, this.#backFromCrash(member, pod.uid !== previous.pod.uid)])
    this.#follow(member)
    void this.afterBoot.tryOn(name, this.#over.signal, { waits: true })
    return member
  }

  async #backFromCrash({ name: node, since }: Member, isNewPod: boolean): Promise<void> {
    const detail = message('state.container-started', 'Kubernetes started a new container for {node}', { node })
    this.#record({ node, action: 'on', after: since, t: since, detail })
    const ended: string[] = []
    for (const fault of this.#faults) {
      const mayEnd = fault.node === node && isActive(fault, since, since) && (isNewPod || isInContainer(fault))
      if (!mayEnd || !(await fault.hasEnded?.())) continue
      fault.cutShortAt = since
      ended.push(fault.id)
    }
    this.#recordReturn(node, since, ended)
    this.#draw(node, { state: 'rebooted' })
  }

  /** A replacement may start before the old pod is proven gone. The fault then ends with that proof. */
  #follow(member: Member): void {
    const { name, down, outlives } = member
    if (down === 'crash') this.#draw(name, { state: 'off', exited: true })
    const t = this.#now
    if (!outlives || !isActive(outlives, t, t)) return
    outlives.cutShortAt = t
    this.#recordReturn(name, t, [outlives.id])
  }

  /** The fault that was meant to stop the member's latest container. A lost worker reports that only on its return. */
  #stoppedBy({ name, since }: Member): WatchedFault | undefined {
    return this.#faults.findLast(({ node, effect, removesPod, requestedAt, provenAt, closedAt }) => {
      if (node !== name) return false
      if (effect === 'upgraded') return closedAt === undefined
      const tookEffect = provenAt !== undefined || closedAt === undefined
      return (removesPod ?? effect === 'off') && requestedAt >= since && tookEffect
    })
  }

  #recordReturn(node: string, after: number, endedFaults: string[]): void {
    const event = { node, action: 'back', after, t: this.#now } as const
    if (endedFaults.length === 0)
      return this.#record({ ...event, detail: message('state.runs-again', '{node} runs again', { node }) })
    const detail = message('state.runs-again-without-fault', '{node} runs again, which has ended its fault', { node })
    this.#record({ ...event, detail, endedFaults })
  }

  #record({ after, ...event }: Omit<PowerEvent, 'type'>): void {
    noted(() => this.#parts.history.append({ type: 'power', after: Number(after.toFixed(3)), ...event }))
  }

  #draw(node: string, value: PowerSample): void {
    noted(() => this.#parts.history.append({ type: 'sample', probe: powerProbe, node, value }))
  }
}

/** A container has its id a moment before it starts. */
function hasStarted(pod: MemberPod): boolean {
  return pod.running || Boolean(stateOf(pod).terminated?.finishedAt) || isCrashLooping(pod)
}

/** A partition is in the pod's network, which outlasts its containers. */
function isInContainer({ effect }: WatchedFault): boolean {
  return effect === 'hurt' || effect === 'stopped'
}
