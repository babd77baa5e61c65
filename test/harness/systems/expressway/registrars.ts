// In-memory registrars that share their registrations, as the peers of a cluster do. They implement enough SIP to
// register and call through any of them.
import { createSocket } from 'node:dgram'
import { createServer, type Socket } from 'node:net'
import { createServer as createTlsServer } from 'node:tls'
import type { AddressInfo } from 'node:net'
import type { Transport } from '../../../../harness/systems/expressway/access/sip/connection.ts'
import { certificate, key } from '../../probes/misbehaving-server.ts'
import {
  firstIn,
  uriIn,
  valueOf,
  valuesOf,
  written,
  type Header,
  type SipMessage,
  type SipRequest,
} from '../../../../harness/systems/expressway/access/sip/message.ts'

type Send = (message: SipMessage) => void

export interface Registrar {
  host: string
  /** aliases that are registered here */
  registered(): string[]
  /** Stops answering and forgets everything without notice, as after a power loss. */
  falls(): void
  returns(): void
  /** It loses its registrations, and goes on. */
  forgets(): void
  /** Refuses every registration from now on. */
  refuses(reason: string): void
  /** Asks `answers` about each request from now on: a status is sent back, and undefined lets the request through. */
  screens(answers: (request: SipRequest) => number | undefined): void
}

interface Own {
  contacts: Map<string, Send>
  up: boolean
  refusal?: string
  screen?: (request: SipRequest) => number | undefined
}

/** One at 127.0.0.1, the next at 127.0.0.2, all on the same port. */
export async function startRegistrars(
  count: number,
  transport: Transport,
  signal: AbortSignal,
): Promise<{ port: number; registrars: Registrar[] }> {
  const all: Own[] = []
  /** by branch, to whom an answer goes */
  const asked = new Map<string, Send>()
  let port = 0
  const registrars: Registrar[] = []
  for (let index = 0; index < count; index += 1) {
    const own: Own = { contacts: new Map<string, Send>(), up: true }
    all.push(own)
    const host = `127.0.0.${index + 1}`
    port = await listen(transport, host, port, signal, (message, reply) => own.up && take(message, reply, own))
    registrars.push({
      host,
      registered: () => [...own.contacts.keys()],
      falls() {
        own.up = false
        own.contacts.clear()
      },
      returns() {
        own.up = true
      },
      forgets() {
        own.contacts.clear()
      },
      refuses(reason) {
        own.refusal = reason
      },
      screens(answers) {
        own.screen = answers
      },
    })
  }
  return { port, registrars }

  function take(message: SipMessage, reply: Send, { contacts, refusal, screen }: Own): void {
    if (!('method' in message)) {
      const [own = '', ...vias] = valuesOf(message, 'via')
      asked.get(own)?.({ ...message, headers: [...vias.map(viaHeader), ...withoutVias(message)] })
      return
    }
    const status = screen?.(message)
    if (status !== undefined) return reply(answer(message, status, 'Screened'))
    const alias = aliasIn(message.method === 'REGISTER' ? (valueOf(message, 'to') ?? '') : message.uri)
    if (message.method === 'REGISTER') {
      if (refusal !== undefined) return reply(answer(message, 403, refusal))
      const found = contacts.has(alias) ? ['<sip:somewhere>'] : []
      if (valueOf(message, 'contact') === undefined)
        return reply({
          ...answer(message, 200, 'OK'),
          headers: [...answer(message, 200, 'OK').headers, ...found.map((value): Header => ['Contact', value])],
        })
      if (valueOf(message, 'expires') === '0') contacts.delete(alias)
      else contacts.set(alias, reply)
      return reply(answer(message, 200, 'OK'))
    }
    // One within a call is for its other end.
    const isInCall = /;tag=/.test(valueOf(message, 'to') ?? '')
    if (message.method === 'OPTIONS' && !isInCall) return reply(answer(message, 200, 'OK'))
    const callee = all.flatMap(({ contacts }) => contacts.get(alias) ?? [])[0]
    if (!callee) return message.method === 'ACK' ? undefined : reply(answer(message, 404, 'Not Found'))
    const via = `SIP/2.0/TCP registrar;branch=${valueOf(message, 'via')
      ?.replace(/.*branch=/, '')
      .replace(/;.*/, '')}-${message.method}`
    asked.set(via, reply)
    callee({ ...message, headers: [viaHeader(via), ...message.headers] })
  }
}

function listen(
  transport: Transport,
  host: string,
  port: number,
  signal: AbortSignal,
  take: (message: SipMessage, reply: Send) => void,
): Promise<number> {
  return new Promise(resolve => {
    if (transport === 'udp') {
      const socket = createSocket('udp4')
      socket.on('message', (data, from) => {
        const first = firstIn(data)
        if (first) take(first.message, message => socket.send(written(message), from.port, from.address))
      })
      socket.bind(port, host, () => resolve(socket.address().port))
      signal.addEventListener('abort', () => socket.close())
      return
    }
    const sockets = new Set<Socket>()
    const serve = (socket: Socket): void => {
      sockets.add(socket)
      socket.on('error', () => undefined)
      let waiting: Buffer = Buffer.alloc(0)
      socket.on('data', data => {
        waiting = Buffer.concat([waiting, data])
        for (let first = firstIn(waiting); first; first = firstIn(waiting)) {
          waiting = first.rest
          take(first.message, message => void socket.write(written(message)))
        }
      })
    }
    const server = transport === 'tls' ? createTlsServer({ key, cert: certificate }, serve) : createServer(serve)
    server.listen(port, host, () => resolve((server.address() as AddressInfo).port))
    signal.addEventListener('abort', () => {
      server.close()
      for (const socket of sockets) socket.destroy()
    })
  })
}

function answer(asked: SipRequest, status: number, reason: string): SipMessage {
  const copied = new Set(['via', 'from', 'to', 'call-id', 'cseq'])
  return { status, reason, headers: asked.headers.filter(([name]) => copied.has(name.toLowerCase())) }
}

function viaHeader(value: string): Header {
  return ['Via', value]
}

function withoutVias({ headers }: SipMessage): Header[] {
  return headers.filter(([name]) => !['via', 'content-length'].includes(name.toLowerCase()))
}

function aliasIn(value: string): string {
  return /sip:([^@>]*)@/.exec(uriIn(value))?.[1] ?? ''
}
