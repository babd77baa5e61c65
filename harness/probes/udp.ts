// A request over UDP: one datagram and its reply, or a DNS lookup.
import { createSocket } from 'node:dgram'
import { Resolver } from 'node:dns/promises'
import { isIPv6, SocketAddress } from 'node:net'
import type { Endpoint, EndpointExchange } from '../endpoints/endpoint.ts'
import { wireWord } from '../endpoints/wire-error.ts'
import { answerMs, replied, wrongReply, type Ask, type RequestOutcome } from './client.ts'
import { giveUpAfter } from './schedule.ts'
import { hasExpectedReply } from './expected-text.ts'

type Place = Pick<Endpoint, 'host' | 'port'>

/** Each request has its own socket, so that a late reply is never mistaken for the reply to a later request. */
export function udpRequest({ host, port }: Place, exchange: EndpointExchange): Ask {
  return () =>
    new Promise(resolve => {
      const socket = createSocket(isIPv6(host) ? 'udp6' : 'udp4')
      let unexpected: RequestOutcome | undefined
      const stopWaiting = giveUpAfter(answerMs, () => end(unexpected ?? { error: 'timeout' }))
      const end = (outcome: RequestOutcome): void => {
        stopWaiting()
        socket.removeAllListeners().on('error', () => undefined)
        socket.close()
        resolve(outcome)
      }
      socket.on('error', error => end({ error: wireWord(error) }))
      socket.on('message', reply => {
        if (hasExpectedReply(reply, exchange)) end(replied)
        // Some protocols, such as SIP, send a provisional reply first.
        else unexpected = wrongReply('without the expected content')
      })
      // Only a connected socket learns that the port is closed, and ignores replies from other addresses.
      socket.once('connect', () => socket.send(Buffer.from(exchange.sendHex ?? '', 'hex'))).connect(port, host)
    })
}

const dnsErrors: Record<string, string> = { ENOTFOUND: 'NXDOMAIN', ESERVFAIL: 'SERVFAIL', EREFUSED: 'REFUSED' }

/** Each lookup has its own resolver, so nothing is cached. */
export function dnsLookup({ host, port }: Place, { name, address }: NonNullable<EndpointExchange['lookup']>): Ask {
  const family = isIPv6(address ?? '') ? 'ipv6' : 'ipv4'
  const expected = address === undefined ? undefined : new SocketAddress({ address, family }).address
  return async () => {
    const resolver = new Resolver({ timeout: answerMs, tries: 1 })
    resolver.setServers([`${isIPv6(host) ? `[${host}]` : host}:${port}`])
    try {
      const found = await (family === 'ipv6' ? resolver.resolve6(name) : resolver.resolve4(name))
      if (found.some(one => one === (expected ?? one))) return replied
      return wrongReply(`with ${found.join(', ') || 'no address'} for ${name}`)
    } catch (error) {
      const { code = '' } = error as NodeJS.ErrnoException
      if (code === 'ETIMEOUT') return { error: 'timeout' }
      if (code === 'ENODATA') return wrongReply(`with no address for ${name}`)
      return code in dnsErrors ? wrongReply(`${dnsErrors[code]} for ${name}`) : { error: wireWord(error) }
    }
  }
}
