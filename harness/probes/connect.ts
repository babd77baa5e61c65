// Opens the TCP connections of endpoint probes: directly, or from the jump host that the endpoint is behind.
import type { Agent } from 'node:http'
import { connect, type Socket, type TcpNetConnectOpts } from 'node:net'
import { connect as connectTls, type ConnectionOptions } from 'node:tls'
import { jumpHostAt } from '../access/ssh/openssh/jump-host.ts'
import type { Endpoint } from '../endpoints/endpoint.ts'
import type { OpenSshHost } from '../target/target.ts'
import type { Recording } from './client.ts'
import { now } from '../time/clock.ts'

export type Place = Pick<Endpoint, 'host' | 'port' | 'via'>

/** How long a jump host may take to show that it is there, in ms. */
const jumpHostMs = 900

export function connectTo(
  { host, port, via }: Place,
  options: Pick<TcpNetConnectOpts, 'keepAlive' | 'keepAliveInitialDelay'> = {},
): Socket {
  return via ? (jumpHostAt(via).connect({ host, port }) as unknown as Socket) : connect({ host, port, ...options })
}

/** Makes an HTTP or HTTPS agent connect from the endpoint's jump host, if it has one. */
export function routed(agent: Agent, place: Place, { secure }: { secure: boolean }): Agent {
  if (!place.via) return agent
  agent.createConnection = options => {
    const socket = connectTo(place)
    if (!secure) return socket
    const secured = connectTls({ ...(options as ConnectionOptions), socket })
    socket.once('connect', () => secured.emit('connect'))
    return secured
  }
  return agent
}

/**
 * Records a failed attempt only if the jump host worked throughout. Otherwise the attempt says nothing about the
 * endpoint, and leaves a gap in the history, which no check counts as a pass or as an outage.
 */
export function unlessJumpHostFailed(via: OpenSshHost | undefined, { clock, emit }: Recording): Recording {
  if (!via) return { clock, emit }
  return {
    clock,
    emit(sample) {
      if (sample.error === undefined) return emit(sample)
      const began = performance.now() - (now(clock) - sample.t)
      void jumpHostAt(via)
        .isUpSince(began, jumpHostMs)
        .then(up => up && emit(sample))
    },
  }
}
