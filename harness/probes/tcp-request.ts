// A request over plain TCP: sends the endpoint's bytes and waits for the expected ones.
import type { Socket } from 'node:net'
import { closedAtOnce, type EndpointExchange } from '../endpoints/endpoint.ts'
import { wireWord } from '../endpoints/wire-error.ts'
import { answerMs, replied, wrongReply, type Ask, type KeptClient, type RequestOutcome } from './client.ts'
import { connectTo, type Place } from './connect.ts'
import { loginRequired, requiresLogin, watchGreeting, type ProbedPort } from './login-required.ts'
import { giveUpAfter } from './schedule.ts'
import { connectMs, drop } from './tcp.ts'
import { hasExpectedReply } from './expected-text.ts'
import { wrongValueIn } from './expected-values.ts'

/** How much of a reply is searched, in bytes. */
const replyMax = 64 * 1024
/** TCP keepalive as Node's HTTP pool has it: without it, a client never learns that a silent peer is gone. */
const keepAliveMs = 1000

export function tcpRequest(place: ProbedPort, exchange: EndpointExchange): Ask {
  return async () => {
    if (requiresLogin(place)) return { error: loginRequired }
    const socket = connectTo(place)
    watchGreeting(socket, place)
    const outcome = await request(socket, exchange, answerMs)
    drop(socket)
    return requiresLogin(place) ? { error: loginRequired } : outcome
  }
}

/** Like any pool, it repeats a request on a new connection if the old one turns out to be closed. */
export function keptTcp(place: Place, exchange: EndpointExchange, timeoutMs: number): KeptClient {
  let socket: Socket | undefined
  let closed = false
  const ask = async (): Promise<RequestOutcome> => {
    const old = socket?.readyState === 'open' ? socket : undefined
    socket = old ?? connectTo(place, { keepAlive: true, keepAliveInitialDelay: keepAliveMs })
    const outcome = await request(socket, exchange, timeoutMs)
    if (outcome === replied) return outcome
    const stale = old !== undefined && old.readyState !== 'open'
    drop(socket)
    socket = undefined
    return stale && !closed ? ask() : outcome
  }
  return {
    ask,
    close() {
      closed = true
      socket?.destroy()
    },
  }
}

/** Leaves the socket open and reading, so that the rest of this reply is not taken for the next one. */
export function request(
  socket: Socket,
  exchange: Omit<EndpointExchange, 'over' | 'everyMs'>,
  limitMs: number,
): Promise<RequestOutcome> {
  return new Promise(resolve => {
    let reply = Buffer.alloc(0)
    let stopWaiting = giveUpAfter(connectMs, () => fail('timeout'))
    const end = (outcome: RequestOutcome): void => {
      stopWaiting()
      socket.off('data', take).off('close', closed).resume()
      resolve(outcome)
    }
    const whyWrong = (): string =>
      wrongValueIn({ text: reply.toString() }, exchange.exact) ?? 'without the expected content'
    const fail = (error: string): void => end(reply.length > 0 ? wrongReply(whyWrong()) : { error })
    const closed = (): void => fail(socket.errored ? wireWord(socket.errored) : closedAtOnce)
    const take = (part: Buffer): void => {
      reply = Buffer.concat([reply, part])
      if (hasExpectedReply(reply, exchange)) end(replied)
      else if (reply.length >= replyMax) fail('too long')
    }
    const connected = (): void => {
      stopWaiting()
      stopWaiting = giveUpAfter(limitMs, () => fail('timeout'))
      socket.write(Buffer.from(exchange.sendHex ?? '', 'hex'))
    }
    socket.on('data', take).once('close', closed)
    if (socket.connecting) socket.on('error', () => undefined).once('connect', connected)
    else connected()
  })
}
