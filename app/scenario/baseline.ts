// Before the first fault the probes record how the healthy cluster answers, as a baseline for the checks.
import { requestProbeOf } from '../../harness/endpoints/endpoint.ts'
import { HistoryTail } from '../../harness/history/tail.ts'
import type { SampleEvent } from '../../harness/history/history.ts'
import { now } from '../../harness/time/clock.ts'
import { eventually } from '../../harness/time/eventually.ts'
import type { Session } from './session.ts'

/** Answers per endpoint with a request: the latency comparison needs five. */
const answers = 5
/** After that many requests the scenario goes on without those answers, and the checks say what is missing. */
const attempts = 2 * answers
/** Endpoints of every kind are probed for at least that long, in ms. */
const shortestMs = 2000
/** Ten requests, one a second; the last may run into its timeout. */
const within = '30s'

export class Baseline implements Disposable {
  readonly #session: Session
  readonly #tail: HistoryTail
  readonly #since: number

  /** Create it right after the scenario's first event: answers count from then on. */
  constructor(session: Session) {
    this.#session = session
    this.#tail = new HistoryTail(session.context.historyPath, { last: 1 })
    this.#since = now(session.history.clock)
  }

  /** Rejects if a probe does not report at all. */
  async recorded(signal: AbortSignal): Promise<void> {
    const { system, context, history } = this.#session
    const endpoints = system.doors(context.target)
    const probes = [
      ...endpoints.flatMap(endpoint => {
        const probe = requestProbeOf(endpoint)
        return probe ? [{ probe, node: endpoint.node }] : []
      }),
      ...system.watch(context.target).filter(({ probe }) => probe.endsWith('-command')),
    ]
    if (endpoints.length + probes.length === 0) return
    const samples: SampleEvent[] = []
    await eventually(
      'the probes have recorded the healthy cluster',
      async () => {
        for (const event of this.#tail.read())
          if (event.type === 'sample' && event.t >= this.#since) samples.push(event)
        const behind = probes
          .filter(({ probe, node }) => !isEnough(samples.filter(one => one.probe === probe && one.node === node)))
          .map(({ probe, node }) => (node ? `${probe} of ${node}` : probe))
        return {
          value: behind,
          satisfied: behind.length === 0 && now(history.clock) - this.#since >= shortestMs,
          observed: `too few samples of ${behind.join(', ')}`,
        }
      },
      { within, every: '200ms', signal },
    )
  }

  [Symbol.dispose](): void {
    this.#tail.close()
  }
}

/** From each place that probes the endpoint. */
function isEnough(samples: SampleEvent[]): boolean {
  const places = [...Map.groupBy(samples, ({ from }) => from).values()]
  return (
    places.length > 0 &&
    places.every(all => all.length >= attempts || all.filter(({ error }) => error === undefined).length >= answers)
  )
}
