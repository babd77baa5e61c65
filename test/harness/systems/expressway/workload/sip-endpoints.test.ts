import { expect, test } from 'vitest'
import { endpointsOf, type SipEndpoint } from '../../../../../harness/systems/expressway/workload/sip-endpoints.ts'
import type { ExpresswayTarget } from '../../../../../harness/systems/expressway/target.ts'
import { limitThatPasses, until, untilEnd } from '../../../../until-end.ts'
import { startRegistrars, type Registrar } from '../registrars.ts'
import { pinned } from '../../../probes/misbehaving-server.ts'

const registrationLimitMs = 1500

async function start(transport: 'tcp' | 'tls' | 'udp'): Promise<{
  signal: AbortSignal
  registrars: Registrar[]
  endpoints: [SipEndpoint, SipEndpoint, SipEndpoint]
}> {
  const signal = untilEnd()
  const { port, registrars } = await startRegistrars(3, transport, signal)
  const nodes = registrars.map(({ host }, index) => ({ name: `peer-${index + 1}`, addresses: { public: host } }))
  const sip = { domain: 'example.test', prefix: 'hw', port, transport, network: 'public' }
  const endpoints = endpointsOf({ nodes, sip, web: {}, trustedCertificates: pinned } as unknown as ExpresswayTarget)
  return { signal, registrars, endpoints: endpoints as [SipEndpoint, SipEndpoint, SipEndpoint] }
}

/** For each peer, the home peers of the SIP endpoints that are registered with it. */
const registered = (registrars: Registrar[]): string[][] =>
  registrars.map(registrar => registrar.registered().map(alias => /^hw-(.*)-\w+$/.exec(alias)?.[1] ?? alias))

test.each(['tcp', 'tls', 'udp'] as const)('any running peer serves the SIP endpoints, over %s', async transport => {
  const { signal, registrars, endpoints } = await start(transport)
  const [first, second, third] = endpoints
  expect(await Promise.all(endpoints.map(endpoint => endpoint.register(signal)))).toEqual([
    'peer-1',
    'peer-2',
    'peer-3',
  ])
  expect([await first.call(third, signal), await third.call(third, signal)]).toEqual([
    { through: 'peer-1', to: 'peer-3', status: 200 },
    { through: 'peer-3', to: 'peer-3', status: 200 },
  ])

  registrars[0]?.falls()
  expect(await second.call(first, signal)).toEqual({ through: 'peer-2', to: 'peer-1', status: 404 })
  const silence = limitThatPasses(registrationLimitMs)
  const elsewhere = first.register(signal)
  silence.now()
  expect(await elsewhere).toBe('peer-2')
  expect(await first.call(third, signal)).toEqual({ through: 'peer-2', to: 'peer-3', status: 200 })

  registrars[0]?.returns()
  let at = ''
  while (at !== 'peer-1') at = await first.register(signal)
  await until(() => registered(registrars)[1]?.length === 1)
  expect(registered(registrars)).toEqual([['peer-1'], ['peer-2'], ['peer-3']])

  await Promise.all(endpoints.map(endpoint => endpoint.leave()))
  expect(registered(registrars)).toEqual([[], [], []])
})

test('the next registration reports a peer that lost the previous one', async () => {
  const { signal, registrars, endpoints } = await start('tcp')
  const [endpoint] = endpoints
  const told = async (): Promise<unknown> => [await endpoint.register(signal), endpoint.forgottenBy]
  expect([await told(), await told()]).toEqual([
    ['peer-1', undefined],
    ['peer-1', undefined],
  ])
  registrars[0]?.forgets()
  expect([await told(), await told()]).toEqual([
    ['peer-1', 'peer-1'],
    ['peer-1', undefined],
  ])
})

test('a SIP endpoint that every peer refuses reports each reason', async () => {
  const { signal, registrars, endpoints } = await start('tcp')
  for (const registrar of registrars) registrar.refuses('Forbidden')
  await expect(endpoints[1].register(signal)).rejects.toThrow(
    'no peer accepts the registration: peer-2 403 Forbidden, peer-3 403 Forbidden, peer-1 403 Forbidden',
  )
  await expect(endpoints[1].call(endpoints[0], signal)).rejects.toThrow('not registered')
})
