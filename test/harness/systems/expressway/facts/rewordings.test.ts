// In any rewording, a fact keeps its value or is unreadable.
import { expect, test } from 'vitest'
import { clusterSettingsOn } from '../../../../../harness/systems/expressway/access/settings.ts'
import { systemUnit } from '../../../../../harness/systems/expressway/access/system-unit.ts'
import { pageAlarms } from '../../../../../harness/systems/expressway/facts/alarms.ts'
import { pagePeers } from '../../../../../harness/systems/expressway/facts/peer-states.ts'
import { wordingFor } from '../../../../../harness/systems/expressway/labels.ts'
import { inTouchBy } from '../../../../../harness/systems/expressway/peers.ts'
import { Unreadable } from '../../../../../harness/unreadable.ts'
import { rewordingOf } from '../../../../stand-ins/rewording/rewording.ts'
import { consoleWith, pageOf, simulator, targetWith } from './peer.ts'

const node = 'mil-exwc1'
const words = wordingFor({})
const { signal } = new AbortController()

async function factsIn(state: keyof typeof simulator, seed: number | ''): Promise<Record<string, unknown>> {
  const rewording = rewordingOf('expressway', seed)
  const { Clustering, Alarms, ...answers } = simulator[state]
  const console = consoleWith(
    Object.fromEntries(Object.entries(answers).map(([command, answer]) => [command, rewording.console(answer)])),
  )
  const [clustering, alarms] = [Clustering, Alarms].map(page => pageOf(page, text => rewording.phrase(text)))
  const page = pagePeers(words)
  const readers: Record<string, () => unknown> = {
    alarms: () => console.alarms(node),
    peers: async () => ({ ...inTouchBy(await console.peers(node), node, targetWith({})), [node]: true }),
    primary: async () => (await clusterSettingsOn(console, node)).primary,
    list: async () => (await clusterSettingsOn(console, node)).peers.map(({ address }) => address),
    version: () => systemUnit({ console }, node as never, 'Version', signal),
    pageAlarms: () => pageAlarms(words).builtIn(alarms!),
    addresses: () => page.addresses.builtIn(clustering!),
    states: () => page.states.builtIn(clustering!).map(shown => shown.split(' as ')[0]),
    certificates: () => page.certificates.builtIn(clustering!),
    database: () => page.database.builtIn(clustering!),
  }
  const facts: Record<string, unknown> = {}
  for (const [name, read] of Object.entries(readers))
    try {
      facts[name] = await read()
    } catch (error) {
      if (!(error instanceof Unreadable)) throw error
    }
  return facts
}

const names = [1, 2, 3].map(number => `mil-exwc${number}.video.example.com`)

const inconclusive = new Set<number>()

test.for([
  ['healthy', ['40049'], 'Active'],
  ['peer lost', ['20004', '20006', '40049'], 'Failed'],
] as const)('%s', async ([state, alarms, third]) => {
  const usual = await factsIn(state, '')
  expect(usual).toEqual({
    alarms,
    peers: { 'mil-exwc1': true, 'mil-exwc2': true, 'mil-exwc3': third === 'Active' },
    primary: 2,
    list: names,
    version: 'X14.3.1',
    pageAlarms: alarms,
    addresses: names,
    states: ['This system', 'Active', third],
    certificates: ['Valid', 'Valid', 'Valid'],
    database: 'Active',
  })
  for (let seed = 1; seed <= 200; seed += 1) {
    const facts = await factsIn(state, seed)
    expect(usual, `seed ${seed}`).toMatchObject(facts)
    if (Object.keys(facts).length < Object.keys(usual).length) inconclusive.add(seed)
  }
})

test('as many of those seeds leave a fact unreadable as the benchmarks say', () => {
  expect(inconclusive.size).toBe(30)
})
