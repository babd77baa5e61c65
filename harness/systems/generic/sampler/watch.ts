// Writes one node's status to the history: from its sampler, or by asking from this host if it cannot have one.
import { AccessError, type Access } from '../../../access.ts'
import type { HistoryEvent } from '../../../history/history.ts'
import type { Calibration } from '../../../history/schema/machine-samples.ts'
import { rounded } from '../../../probes/samples.ts'
import { shortly, type Sampling } from '../../../probes/sampling.ts'
import { now, sinceStart } from '../../../time/clock.ts'
import { explainedWord, wordFrom, type ExplainedWord } from '../on-nodes.ts'
import { upstreamFrom, upstreamOf } from '../replication/upstream.ts'
import type { GenericTarget } from '../target.ts'
import { isAskedFromHere, statusCommandsOn } from './commands.ts'
import { calibrationProbe, leastTimeoutMs, pollRestMs, type StatusProbe } from './pace.ts'
import { SamplerSession, type NodeSample, type Request } from './session.ts'

/** A node that has not replied for this long gets a failed sample, and then another one at each such interval. */
const silenceMs = 2000
/** A booting node must be seen early, but frequent logins that fail could lock the account. */
const reconnectMs = { unreachable: 500, otherwise: 2000 }
/** A node that could not run the sampler may only have been booting. */
const withoutSamplerMs = 30_000

/** For this long after a fault or a heal, a node without a sampler is asked more often. */
const hurryMs = 20_000

export class NodeWatch {
  readonly #access: Access<GenericTarget>
  readonly #node: string
  readonly #sampling: Sampling
  readonly #session: SamplerSession
  /** the probes that say what can be seen from this host */
  readonly #live: StatusProbe[]
  #request: Request = { hurry: false, sample: false, timeoutMs: leastTimeoutMs }
  readonly #neverHasSampler: boolean
  #hurriesUntil = -Infinity
  #busy = false
  #dueAt = 0
  #pollsUntil = -Infinity
  #polled = { answer: '', confirming: false }
  #silentAt: number
  #failedAt = -Infinity
  #unreachableAt = -Infinity
  #failure: string | undefined

  constructor(access: Access<GenericTarget>, node: string, record: string, sampling: Sampling) {
    this.#access = access
    this.#node = node
    this.#sampling = sampling
    this.#session = new SamplerSession(access, node, record)
    const hasUpstream = statusCommandsOn(access.target, node).some(({ probe }) => probe === 'upstream')
    this.#live = hasUpstream ? ['word', 'upstream'] : ['word']
    this.#neverHasSampler = isAskedFromHere(access.target, node)
    this.#silentAt = this.#neverHasSampler ? Infinity : now(sampling.clock) + leastTimeoutMs
  }

  /** Call it several times a second, with what the run has done since the last call. */
  tick(events: readonly HistoryEvent[], roleChanged: boolean): void {
    const t = now(this.#sampling.clock)
    const request = this.#request
    request.hurry ||= roleChanged || events.some(({ type }) => type === 'fault' || type === 'power')
    request.sample ||= events.some(({ type }) => type === 'step' || type === 'scenario')
    for (const event of events)
      if (event.type === 'sample' && event.probe === calibrationProbe && event.node === this.#node)
        request.timeoutMs = Math.max(request.timeoutMs, (event.value as Calibration).sampled?.timeoutMs ?? 0)
    if (this.#neverHasSampler && request.hurry) {
      request.hurry = false
      this.#hurriesUntil = t + hurryMs
      this.#dueAt = t
    }
    const polls = this.#neverHasSampler || t < this.#pollsUntil
    if (this.#session.ask(request)) {
      this.#request = { ...request, hurry: false, sample: false }
      this.#silentAt = t + silenceMs
    } else if (t >= this.#silentAt) this.#failed(t)
    if (this.#busy || (t < this.#dueAt && !(polls && request.sample))) return
    this.#busy = true
    void (polls ? this.#poll(t) : this.#connect(t)).finally(() => (this.#busy = false))
  }

  async #connect(t: number): Promise<void> {
    const { clock, signal } = this.#sampling
    this.#dueAt = t + reconnectMs.otherwise
    this.#silentAt = Math.min(this.#silentAt, t + leastTimeoutMs)
    try {
      if (await this.#session.open(samples => this.#replied(samples), signal)) return
    } catch (error) {
      const kind = error instanceof AccessError ? error.kind : undefined
      if (kind !== undefined && kind !== 'missing') {
        if (kind === 'unreachable') this.#dueAt = t + reconnectMs.unreachable
        this.#silentAt = Math.min(this.#silentAt, this.#failedAt + silenceMs)
        this.#failure = shortly(error)
        return
      }
    }
    this.#pollsUntil = now(clock) + withoutSamplerMs
    this.#silentAt = Infinity
    this.#dueAt = t
  }

  #failed(t: number): void {
    this.#failedAt = t
    this.#silentAt = t + silenceMs
    for (const probe of this.#live) this.#emit({ t, probe, tookMs: 0, error: this.#failure ?? 'timeout' })
    if (this.#failure !== undefined) this.#unreachableAt = t
    // After a broken connection, the next login may only be slow. A pod may run again while its sidecar starts.
    if (this.#failure === 'reset' || this.#access.target.kubernetes) this.#failure = undefined
  }

  #replied(samples: NodeSample[]): void {
    const { clock, signal } = this.#sampling
    const { target } = this.#access
    this.#failure = undefined
    for (const { probe, beganNs, clockErrorNs, tookMs, results } of samples) {
      const sample = { t: sinceStart(clock, beganNs), probe, tookMs }
      const [first] = results
      if (probe === 'flight') {
        const error = clockErrorNs > 0n && { clockErrorMs: rounded(Number(clockErrorNs) / 1e6) }
        const role = stored(wordFrom(target, this.#node, results))
        if (role.holds !== undefined) this.#emit({ ...sample, value: { ...role, ...error } })
      } else if (sample.t < this.#unreachableAt) continue
      else if (probe === 'word') this.#emit({ ...sample, value: stored(wordFrom(target, this.#node, results)) })
      else if (first)
        void outcomeOf(upstreamFrom(first, this.#access, this.#node, signal)).then(seen =>
          this.#emit({ ...sample, ...seen }),
        )
    }
  }

  async #poll(t: number): Promise<void> {
    const { clock, signal } = this.#sampling
    const asking = [this.#access, this.#node, signal, this.#request.timeoutMs, new Map()] as const
    this.#request.sample = false
    const [word, upstream] = await Promise.all(
      this.#live.map(async probe => {
        const seen = await outcomeOf(probe === 'word' ? explainedWord(...asking).then(stored) : upstreamOf(...asking))
        this.#emit({ t, probe, tookMs: rounded(now(clock) - t), ...seen })
        return seen
      }),
    )
    const answer = JSON.stringify([word, upstream], (key, value: unknown) => (key === 'failures' ? undefined : value))
    const confirming = answer !== this.#polled.answer && !this.#polled.confirming
    this.#polled = { answer, confirming }
    const tookMs = now(clock) - t
    const restMs = Math.min(pollRestMs(tookMs), t < this.#hurriesUntil ? Math.max(500, 2 * tookMs) : Infinity)
    this.#dueAt = confirming ? t : now(clock) + restMs
    if (word && 'error' in word) this.#pollsUntil = -Infinity
  }

  #emit(sample: { t: number; probe: string; tookMs: number } & Outcome): void {
    if (!this.#sampling.signal.aborted) this.#sampling.emit({ ...sample, node: this.#node })
  }
}

type Outcome = { value: unknown } | { error: string }

function outcomeOf(asked: Promise<unknown>): Promise<Outcome> {
  return asked.then(
    value => ({ value }),
    (error: unknown) => ({ error: shortly(error) }),
  )
}

function stored({ failures, ...word }: ExplainedWord): Partial<ExplainedWord> {
  return Object.keys(failures).length > 0 ? { ...word, failures } : word
}
