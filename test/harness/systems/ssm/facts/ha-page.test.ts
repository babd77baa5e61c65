// The High Availability page is judged by its states and servers. Its sentence counts only if it is a documented one.
import { expect, test } from 'vitest'
import { expectPage } from '../../../../../harness/systems/ssm/expectations/pages.ts'
import { degradedPage } from '../../../../../harness/systems/ssm/expectations/shown.ts'
import { haPageFacts } from '../../../../../harness/systems/ssm/facts/ha-page.ts'
import { degradedSentence, normalSentence } from '../../../../../harness/systems/ssm/readings/high-availability.ts'
import { exampleOf, outcomeOf, pageIn } from './recorded.ts'

const server = (name: string, addresses: Record<string, string>) => ({
  name,
  address: (network: string) => addresses[network],
})
const lost = server('primary-node', { public: '10.10.10.5', heartbeat: '192.168.1.4' })
const survivor = server('secondary-node', { public: '10.10.10.10', heartbeat: '192.168.1.5' })
const cluster = { vip: '10.10.10.12', otherThan: () => lost, target: {} }

test.for([
  [degradedSentence, 'The cluster is degraded. One of the cluster nodes is offline.', 'pass'],
  [degradedSentence, 'A server does not answer', 'pass in part'],
  [degradedSentence, normalSentence, 'fail'],
  ['⚠ Degraded', 'Status: DEGRADED', 'pass'],
  ['⚠ Degraded', '✔ Normal', 'fail'],
  ['⚠ Degraded', 'Impaired', 'unknown'],
  ['⚠ Degraded', 'Not degraded', 'unknown'],
  ['Host', 'Normal', 'unknown'],
  ['Connection status: Disconnected', 'Connection Status - connected', 'fail'],
  ['Connection status: Disconnected', 'Connection status: Not connected', 'unknown'],
  ['Degraded', 'Standby', 'fail'],
  ['Degraded', 'Degraded (fenced)', 'unknown'],
  ['VIP 10.10.10.12', 'VIP: 10.10.10.13', 'fail'],
  ['secondary-node (192.168.1.5)', 'primary-node (192.168.1.5)', 'fail'],
  ['secondary-node (192.168.1.5)', 'Secondary-Node, heartbeat address 192.168.1.5', 'pass'],
])('after a failover, %j is %j', async ([usual, shown = '', outcome]) => {
  const gui = { haPage: () => pageIn('simulator failed over', text => (text === usual ? shown : text)) }
  const expected = degradedPage(cluster as never, survivor as never)
  expect(await outcomeOf(story => expectPage({ story, cluster, gui } as never, expected))).toBe(outcome)
})

test.for([
  [degradedSentence, 'pass'],
  [normalSentence, 'fail'],
  ['The standby is not replicating', 'pass in part'],
])('an undocumented sentence that is followed by %j: %s', async ([later = '', outcome]) => {
  const pages = await Promise.all(
    ['The standby is not replicating', later].map(shown =>
      pageIn('simulator failed over', text => (text === degradedSentence ? shown : text)),
    ),
  )
  const gui = { haPage: async () => (pages.length > 1 ? pages.shift() : pages[0]) }
  const expected = degradedPage(cluster as never, survivor as never)
  const ssm = { cluster, gui }
  expect(await outcomeOf(story => expectPage({ ...ssm, story } as never, expected, { within: '4s' }))).toBe(outcome)
})

test.for(Object.values(haPageFacts))('the example of $name reads it', async fact => {
  for (const name of ['simulator healthy', 'twin degraded'])
    expect(await pageIn(name, undefined, { [fact.name]: exampleOf(fact) })).toEqual(await pageIn(name))
})

test('`means` repairs an unknown state', async () => {
  const own = { 'ha-page.cluster': { means: { Normal: 'Healthy', Degraded: 'Impaired' } } }
  const page = await pageIn('simulator failed over', text => text.replace('⚠ Degraded', 'Impaired'), own)
  expect(page.cluster).toBe('Degraded')
})
