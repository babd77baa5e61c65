// Probes whether an endpoint accepts TCP connections. This is the most precise measure of an outage, because attempts
// start on schedule even while earlier ones hang.
import type { Socket } from 'node:net'
import { closedAtOnce, type Endpoint } from '../endpoints/endpoint.ts'
import { now } from '../time/clock.ts'
import { wireWord } from '../endpoints/wire-error.ts'
import type { Sampler, Recording } from './client.ts'
import { connectTo } from './connect.ts'
import { loginRequired, requiresLogin, watchGreeting, type ProbedPort } from './login-required.ts'
import { rounded } from './samples.ts'
import { giveUpAfter } from './schedule.ts'

/**
 * The connect timeout. A SYN on a LAN is answered within 1 ms, but a busy host or a slow path must not count as an
 * outage. It ends before the first retransmission at 1 s (RFC 6298), which would only repeat what later attempts show.
 */
export const connectMs = 900

/**
 * How long a connection must stay open, in addition to two round trips. Normally it is closed before the next one
 * opens. The first attempt, and any after a failure, must last longer, so that one late close cannot split an outage in
 * two.
 */
const staysOpenMs = { usually: 75, inDoubt: 500 }

/** Makes one attempt per tick, each on a new socket. */
export function tcp(
  { name, node, mustStayOpen, ...place }: ProbedPort & Pick<Endpoint, 'name' | 'node' | 'mustStayOpen'>,
  { clock, emit }: Recording,
): Sampler {
  const who = { probe: `${name}-tcp`, ...(node === undefined ? {} : { node }) }
  let inDoubt = true
  return ({ t, slipMs }, settled) => {
    if (requiresLogin(place)) {
      emit({ t, ...who, from: 'harness', tookMs: 0, slipMs: rounded(slipMs), error: loginRequired })
      return settled?.()
    }
    const socket = connectTo(place)
    let connectedMs: number | undefined
    let stopWaiting = giveUpAfter(connectMs, () => end('timeout'))
    const end = (error?: string): void => {
      const tookMs = rounded(connectedMs ?? now(clock) - t)
      inDoubt = error !== undefined
      stopWaiting()
      drop(socket)
      const common = { t, ...who, from: 'harness', tookMs, slipMs: rounded(slipMs) }
      emit(error === undefined ? { ...common, value: { connected: true } } : { ...common, error })
      settled?.()
    }
    socket.once('connect', () => {
      if (!mustStayOpen) return end()
      connectedMs = now(clock) - t
      stopWaiting()
      stopWaiting = giveUpAfter(staysOpenMs[inDoubt ? 'inDoubt' : 'usually'] + 2 * connectedMs, () => end())
      // A server that sends a greeting has accepted the connection, whatever it does next.
      watchGreeting(socket, place)
      socket
        .once('data', () => end(requiresLogin(place) ? loginRequired : undefined))
        .once('end', () => end(closedAtOnce))
    })
    socket.once('error', error => end(connectedMs === undefined ? wireWord(error) : closedAtOnce))
  }
}

/** Closes a socket at once and ignores whatever else it reports. */
export function drop(socket: Socket): void {
  socket.removeAllListeners().on('error', () => undefined)
  // A reset would wait for a pending connection, which goes on sending SYNs for two minutes.
  if (socket.connecting || socket.readableEnded) socket.destroy()
  // Closed by a reset: a hundred connections a second would otherwise leave thousands in TIME_WAIT.
  else socket.resetAndDestroy()
}
