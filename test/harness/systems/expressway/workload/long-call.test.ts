import { expect, test } from 'vitest'
import { LongCall } from '../../../../../harness/systems/expressway/workload/long-call.ts'
import { untilEnd } from '../../../../until-end.ts'
import { startRegistrars } from '../registrars.ts'

test.each(['tcp', 'udp'] as const)('a call continues until its peer loses it, over %s', async transport => {
  const signal = untilEnd()
  const { port, registrars } = await startRegistrars(1, transport, signal)
  const [registrar] = registrars
  const call = new LongCall({ name: 'peer-1', addresses: { public: registrar?.host ?? '' } } as never, {
    domain: 'example.test',
    prefix: 'hw',
    port,
    transport,
    network: 'public',
  })
  const states = async (polls: number): Promise<string[]> => {
    const seen: string[] = []
    while (seen.length < polls) {
      const { state, by } = await call.look(signal)
      seen.push(by === undefined ? state : `${state}: ${by}`)
    }
    return seen
  }
  expect(await states(3)).toEqual(['begun', 'goes on', 'goes on'])
  registrar?.forgets()
  expect(await states(3)).toEqual(['over: 404 Not Found', 'begun', 'goes on'])
  await call.leave()
  expect(registrar?.registered()).toEqual([])

  registrar?.refuses('Forbidden')
  await expect(call.look(signal)).rejects.toThrow('not registered: 403 Forbidden')
})
