// Probes every endpoint from the test host, and records once a second how late the probes and the host's CPU were.
import { loadavg } from 'node:os'
import type { Endpoint } from '../endpoints/endpoint.ts'
import { now, type RunClock } from '../time/clock.ts'
import type { Crowd } from './cpu-wait.ts'
import { runSampler, samplersOf } from './endpoint-samplers.ts'
import { rounded, type Emit } from './samples.ts'
import { everyPeriod, percentile99, type Punctuality } from './schedule.ts'
import type { UsualAnswers } from './usual-answers.ts'

const hostPeriodMs = 1000
/**
 * Starting a TLS request or reading the host's load takes a millisecond or two, which would delay a TCP probe that is
 * due at the same time. So all but the fastest probes run this much later. Timers are accurate to 1 ms.
 */
const offsetMs = 2

/** Probes until `signal` aborts, and resolves once the last attempt in flight is recorded. */
export async function watchFromHere({
  doors: endpoints,
  crowd,
  nodeStalls,
  usual,
  clock,
  emit,
  signal,
}: {
  doors: Endpoint[]
  crowd: Pick<Crowd, 'waitMs'>
  /** how long each node has had no CPU since the previous call, in ms */
  nodeStalls?: () => Record<string, number>
  usual?: UsualAnswers
  clock: RunClock
  emit: Emit
  signal: AbortSignal
}): Promise<void> {
  const punctuality: Punctuality = { slipsMs: [], missed: 0 }
  const samplers = endpoints.flatMap(endpoint => samplersOf(endpoint, { clock, emit }, signal, usual))
  const shortestMs = Math.min(...samplers.map(({ everyMs }) => everyMs))
  const start = now(clock)
  const firstAt = (periodMs: number): number => start + (periodMs > shortestMs ? offsetMs : 0)
  const stopped = Promise.all(
    samplers.map(sampler => runSampler(sampler, { clock, signal, punctuality, from: firstAt(sampler.everyMs) })),
  )
  everyPeriod(
    hostPeriodMs,
    ({ t }) => {
      const stalledMs = nodeStalls?.() ?? {}
      emit({
        t,
        probe: 'host',
        from: 'harness',
        value: {
          lateMs: rounded(percentile99(punctuality.slipsMs)),
          waitMs: rounded(crowd.waitMs()),
          ...(Object.keys(stalledMs).length > 0 && { stalledMs }),
          missed: punctuality.missed,
          load: loadavg()[0],
        },
      })
      punctuality.slipsMs = []
      punctuality.missed = 0
    },
    { clock, signal, from: firstAt(hostPeriodMs) },
  )
  await stopped
}
