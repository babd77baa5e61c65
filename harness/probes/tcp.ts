// Whether a door accepts a TCP connection: the finest measure of an outage, on a fixed schedule that no silence can hold
// up.
import { connect, type Socket } from 'node:net'
import { closedAtOnce, type Endpoint } from '../endpoints/endpoint.ts'
import { now } from '../time/clock.ts'
import { wireWord } from '../endpoints/wire-error.ts'
import type { Sampler, Recording } from './client.ts'
import { rounded } from './samples.ts'
import { giveUpAfter } from './schedule.ts'

/**
 * How long a connection may take, in ms. A SYN on a LAN is answered within 1 ms, and one on a busy host or a slow way
 * in its own time: none of them is a refusal. The first retransmission comes after 1 s (RFC 6298), and would only tell
 * what later attempts tell sooner.
 */
export const connectMs = 900

/**
 * How long a connection has to stay open, beyond two round trips, in ms. Usually it is released before the next one is
 * opened. At first and after a failure it takes longer to convince: one late close must not cut an outage in two.
 */
const staysOpenMs = { usually: 75, inDoubt: 500 }

/** One attempt for each tick, on a socket of its own; `settled` is called when it has been told. */
export function tcp(
  { name, node, host, port, mustStayOpen }: Pick<Endpoint, 'name' | 'node' | 'host' | 'port' | 'mustStayOpen'>,
  { clock, emit }: Recording,
): Sampler {
  const who = { probe: `${name}-tcp`, ...(node === undefined ? {} : { node }) }
  let inDoubt = true
  return ({ t, slipMs }, settled) => {
    const socket = connect({ host, port })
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
      // A server that greets has taken the connection, whatever it does next.
      socket.once('data', () => end()).once('end', () => end(closedAtOnce))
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
