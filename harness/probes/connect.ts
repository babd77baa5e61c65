// Opens the TCP connections of endpoint probes: directly, from a jump host, or from the client pod in Kubernetes.
import type { Agent } from 'node:http'
import { connect, type Socket, type TcpNetConnectOpts } from 'node:net'
import type { ConnectionOptions } from 'node:tls'
import { connectVerified, trusting } from '../access/http/trust.ts'
import { jumpHostAt, type JumpHost } from '../access/ssh/openssh/jump-host.ts'
import type { Endpoint, EndpointHttp, Reply } from '../endpoints/endpoint.ts'
import type { PodTarget } from '../target/target.ts'
import type { Recording } from './client.ts'
import { now } from '../time/clock.ts'
import { relayOf, type Relay } from '../kubernetes/clients/relay.ts'

export type Place = Pick<Endpoint, 'host' | 'port' | 'via'>

/** How long a jump host may take to show that it is there, in ms. */
const jumpHostMs = 900

export function connectTo(
  { host, port, via }: Place,
  options: Pick<TcpNetConnectOpts, 'keepAlive' | 'keepAliveInitialDelay'> = {},
): Socket {
  if (!via) return connect({ host, port, ...options })
  const socket = routeThrough(via).connect({ host, port })
  return socket.setKeepAlive(options.keepAlive, options.keepAliveInitialDelay) as unknown as Socket
}

export function routeThrough(via: NonNullable<Place['via']>): JumpHost | Relay {
  return isClientPod(via) ? relayOf(via) : jumpHostAt(via)
}

export function isClientPod(via: Place['via']): via is PodTarget {
  return via !== undefined && 'nodes' in via
}

/** Makes an HTTP or HTTPS agent verify the server, and connect from the endpoint's jump host or client pod, if any. */
export function routed(agent: Agent, place: Place, { secure, pinned }: Pick<EndpointHttp, 'secure' | 'pinned'>): Agent {
  if (!place.via && !secure) return agent
  const verify = trusting(place, pinned)
  agent.createConnection = options => {
    if (!place.via) return connectVerified(options as ConnectionOptions, verify)
    const { keepAlive, keepAliveInitialDelay } = options as TcpNetConnectOpts
    const socket = connectTo(place, { keepAlive, keepAliveInitialDelay })
    if (!secure) return socket
    const secured = connectVerified({ ...(options as ConnectionOptions), socket }, verify)
    socket.once('connect', () => secured.emit('connect'))
    return secured
  }
  return agent
}

/**
 * Records a failed attempt only if the jump host or relay worked throughout. Otherwise the attempt says nothing about
 * the endpoint, and leaves a gap in the history, which no check counts as a pass or as an outage.
 */
export function unlessJumpHostFailed(via: Place['via'], { clock, emit }: Recording): Recording {
  if (!via) return { clock, emit }
  return {
    clock,
    emit(sample) {
      const began = performance.now() - (now(clock) - sample.t)
      if (isClientPod(via) && relayOf(via).hasDelayed(began)) return
      // A reply that was cut off counts as wrong.
      if ((sample.error ?? (sample.value as Reply | undefined)?.wrong) === undefined) return emit(sample)
      void routeThrough(via)
        .isUpSince(began, jumpHostMs)
        .then(up => up && emit(sample))
    },
  }
}
