// The transport between a SIP endpoint and one peer: TCP, TLS or UDP.
import { createSocket } from 'node:dgram'
import { connect, isIPv6 } from 'node:net'
import { connectVerified, tlsOptionsFor, trusting, type Trust } from '../../../../access/http/trust.ts'
import { firstIn, written, type SipMessage } from './message.ts'

export type Transport = 'tcp' | 'tls' | 'udp'

export interface PeerPort {
  host: string
  port: number
  transport: Transport
  trust?: Trust | undefined
}

interface Connection {
  /** the local end, as it appears in messages: ADDRESS:PORT */
  readonly own: string
  send(message: SipMessage): void
  close(): void
}

interface Receiver {
  received(message: SipMessage): void
  /** Called when the connection can no longer send or receive. */
  lost(error: Error): void
}

/**
 * A peer reaches a registered SIP endpoint over the connection that it registered on, so the test host needs no
 * listening port or firewall rule. Cisco's SIP endpoints have the setting SIP ListenPort for this.
 */
export function openConnection(peer: PeerPort, receiver: Receiver, signal: AbortSignal): Promise<Connection> {
  return peer.transport === 'udp' ? openUdp(peer, receiver, signal) : openTcp(peer, receiver, signal)
}

function openTcp(
  { transport, trust = {}, ...server }: PeerPort,
  receiver: Receiver,
  signal: AbortSignal,
): Promise<Connection> {
  return new Promise((resolve, reject) => {
    const ready = (): void => {
      signal.removeEventListener('abort', giveUp)
      resolve({
        own: hostAndPort(socket.localAddress ?? '', socket.localPort ?? 0),
        send: message => void socket.write(written(message)),
        close: () => socket.destroySoon(),
      })
    }
    const socket =
      transport === 'tls'
        ? connectVerified(tlsOptionsFor(server, trust), trusting(server, trust.pinned), ready)
        : connect({ ...server, noDelay: true }, ready)
    const giveUp = (): void => void socket.destroy(signal.reason as Error)
    if (signal.aborted) giveUp()
    signal.addEventListener('abort', giveUp, { once: true })
    let waiting: Buffer = Buffer.alloc(0)
    socket.on('data', (data: Buffer) => {
      waiting = Buffer.concat([waiting, data])
      try {
        for (let first = firstIn(waiting); first; first = firstIn(waiting)) {
          waiting = first.rest
          receiver.received(first.message)
        }
      } catch (error) {
        socket.destroy(error as Error)
      }
    })
    let why: Error | undefined
    socket.once('error', error => {
      why = error
    })
    socket.once('close', () => {
      signal.removeEventListener('abort', giveUp)
      const error = why ?? Object.assign(new Error('the peer closed the connection'), { code: 'ECONNRESET' })
      reject(error)
      receiver.lost(error)
    })
  })
}

function openUdp({ host, port }: PeerPort, receiver: Receiver, signal: AbortSignal): Promise<Connection> {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted()
    const socket = createSocket(isIPv6(host) ? 'udp6' : 'udp4')
    let open = true
    const close = (error?: Error): void => {
      if (!open) return
      open = false
      socket.close()
      if (!error) return
      reject(error)
      receiver.lost(error)
    }
    // A connected UDP socket gets an error if the remote port is closed.
    socket.on('error', close)
    socket.on('message', data => {
      try {
        const first = firstIn(data)
        if (first) receiver.received(first.message)
      } catch (error) {
        close(error as Error)
      }
    })
    socket.connect(port, host, () => {
      const { address, port } = socket.address()
      resolve({
        own: hostAndPort(address, port),
        send: message => void (open && socket.send(written(message))),
        close: () => close(),
      })
    })
  })
}

function hostAndPort(address: string, port: number): string {
  return isIPv6(address) ? `[${address}]:${port}` : `${address}:${port}`
}
