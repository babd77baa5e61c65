// Builds the probes of one endpoint on the test host: TCP connections, and requests on new and keep-alive connections.
import { addAbortListener } from 'node:events'
import {
  isServed,
  requestProbeOf,
  takesConnections,
  type Endpoint,
  type EndpointExchange,
  type HttpAnswer,
  type Reply,
} from '../endpoints/endpoint.ts'
import { now } from '../time/clock.ts'
import { samplerFor, type Ask, type KeptClient, type Sampler, type Recording } from './client.ts'
import { unlessJumpHostFailed } from './connect.ts'
import { firstToServe } from './first-to-serve.ts'
import { http, keptHttp } from './http.ts'
import { behindOneConnection } from './kept.ts'
import { keptTcp, tcpRequest } from './tcp-request.ts'
import { tcp } from './tcp.ts'
import { dnsLookup, udpRequest } from './udp.ts'
import type { UsualAnswers } from './usual-answers.ts'
import { ping } from './ping.ts'
import { everyPeriod, type ScheduleOptions, type Tick } from './schedule.ts'

export interface Scheduled {
  everyMs: number
  look: Sampler
}

/** Samples until the signal aborts, and resolves once the last attempt in flight is recorded. */
export function runSampler({ everyMs, look }: Scheduled, options: ScheduleOptions): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>()
  const open = new Set<Tick>()
  const resolveIfOver = (): void => {
    if (options.signal.aborted && open.size === 0) resolve()
  }
  const launch = (tick: Tick): void => {
    open.add(tick)
    look(tick, () => {
      open.delete(tick)
      resolveIfOver()
    })
  }
  everyPeriod(everyMs, launch, options)
  addAbortListener(options.signal, resolveIfOver)
  return promise
}

/** Aborting `signal` closes the keep-alive connection. */
export function samplersOf(
  endpoint: Endpoint,
  history: Recording,
  signal: AbortSignal,
  usual?: UsualAnswers,
): Scheduled[] {
  const judged = ({ clock, emit }: Recording): Recording => ({ clock, emit: usual?.judging(emit) ?? emit })
  const recording = unlessJumpHostFailed(endpoint.via, history)
  if (endpoint.anyOf) return samplersOfAny(endpoint, endpoint.anyOf, recording, judged)
  const connection = takesConnections(endpoint) ? [{ everyMs: endpoint.everyMs, look: tcp(endpoint, recording) }] : []
  return [...connection, ...requestSamplersOf(endpoint, judged(recording), signal)]
}

/** Each node's answer is judged first, so that an unusual one leads to the next node. */
function samplersOfAny(
  endpoint: Endpoint,
  places: Endpoint[],
  recording: Recording,
  judged: (to: Recording) => Recording,
): Scheduled[] {
  const probe = (everyMs: number, samplerAt: (place: Endpoint, to: Recording) => Sampler): Scheduled => ({
    everyMs,
    look: firstToServe(
      places.map(place => to => samplerAt(place, judged(to))),
      recording,
    ),
  })
  const request = endpoint.http ?? endpoint.exchange
  return [
    ...(takesConnections(endpoint) ? [probe(endpoint.everyMs, tcp)] : []),
    ...(request ? [probe(request.everyMs, strictestAt)] : []),
  ]
}

/** The endpoint's request if it has one, and otherwise a connection. */
export function strictestAt(endpoint: Endpoint, recording: Recording): Sampler {
  return requestAt(endpoint, recording)?.look ?? tcp(endpoint, recording)
}

/** The request probes of an endpoint. The caller handles a failed jump host. */
export function requestSamplersOf(endpoint: Endpoint, recording: Recording, signal: AbortSignal): Scheduled[] {
  const request = requestAt(endpoint, followedByKept(endpoint, recording, signal))
  return request ? [request] : []
}

/** The request on a new connection; undefined if the endpoint has none. */
export function requestAt(endpoint: Endpoint, recording: Recording): Scheduled | undefined {
  const { node, exchange } = endpoint
  if (endpoint.http) return { everyMs: endpoint.http.everyMs, look: http(endpoint, endpoint.http, recording) }
  const probe = requestProbeOf(endpoint)
  if (!exchange || !probe) return undefined
  return { everyMs: exchange.everyMs, look: samplerFor(askBy(endpoint, exchange), probe, node, recording) }
}

function askBy(endpoint: Endpoint, exchange: EndpointExchange): Ask {
  if (exchange.over === 'ping') return ping(endpoint.host)
  if (exchange.lookup) return dnsLookup(endpoint, exchange.lookup)
  return exchange.over === 'udp' ? udpRequest(endpoint, exchange) : tcpRequest(endpoint, exchange)
}

/**
 * Sends a request on the keep-alive connection after each successful one on a new connection. This shows whether old
 * connections work, fail fast or hang once the service is back. A request sent during an outage would be retransmitted
 * at doubling intervals (RFC 6298), and make a failover seem up to twice as long.
 */
function followedByKept(endpoint: Endpoint, { clock, emit }: Recording, signal: AbortSignal): Recording {
  const client = keptClientOf(endpoint)
  if (!client) return { clock, emit }
  signal.addEventListener('abort', () => client.close(), { once: true })
  const sampler = samplerFor(behindOneConnection(client), `${endpoint.name}-kept`, endpoint.node, {
    clock,
    emit: sample => (signal.aborted ? undefined : emit(sample)),
  })
  return {
    clock,
    emit(sample) {
      emit(sample)
      const value = sample.value as HttpAnswer | Reply | undefined
      if (value && isServed(value) && !signal.aborted) sampler({ t: now(clock), slipMs: 0 })
    },
  }
}

function keptClientOf(endpoint: Endpoint): KeptClient | undefined {
  if (!endpoint.kept) return undefined
  if (endpoint.http) return keptHttp(endpoint, endpoint.http, endpoint.kept.timeoutMs)
  return endpoint.exchange && keptTcp(endpoint, endpoint.exchange, endpoint.kept.timeoutMs)
}
