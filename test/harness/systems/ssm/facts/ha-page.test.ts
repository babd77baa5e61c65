// The High Availability page is judged by its states and servers. Its sentence counts only if it is a documented one.
import { expect, test } from 'vitest'
import { NoPage } from '../../../../../harness/access/browser/tab.ts'
import { expectPage } from '../../../../../harness/systems/ssm/expectations/pages.ts'
import { degradedPage } from '../../../../../harness/systems/ssm/expectations/shown.ts'
import { haPageFacts } from '../../../../../harness/systems/ssm/facts/ha-page.ts'
import { degradedSentence, normalSentence } from '../../../../../harness/systems/ssm/readings/high-availability.ts'
import { aborted } from '../../../../../harness/time/deadline.ts'
import type { Duration } from '../../../../../harness/time/duration.ts'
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

const undocumented = 'The standby is not replicating'
const pageWith = (changes: Record<string, string>) => pageIn('simulator failed over', text => changes[text] ?? text)

async function afterUndocumentedSentence(
  later: (signal: AbortSignal) => Promise<unknown>,
  within: Duration = '20s',
): Promise<string> {
  const first = [await pageWith({ [degradedSentence]: undocumented })]
  const gui = { haPage: async (signal: AbortSignal) => first.shift() ?? later(signal) }
  const expected = degradedPage(cluster as never, survivor as never)
  return outcomeOf(story => expectPage({ cluster, gui, story } as never, expected, { within }))
}

test.for([
  [{}, 'pass'],
  [{ [degradedSentence]: normalSentence }, 'fail'],
  [{ '⚠ Degraded': 'Impaired' }, 'unknown'],
] as const)('an undocumented sentence that is followed by %j: %s', async ([changes, outcome]) => {
  const later = await pageWith(changes)
  expect(await afterUndocumentedSentence(async () => later)).toBe(outcome)
})

test('a page that stops loading after an undocumented sentence does not pass', async () => {
  await expect(afterUndocumentedSentence(() => Promise.reject(new NoPage('http 500')))).rejects.toThrow('http 500')
})

test('an undocumented sentence that stays is left out', async () => {
  const later = await pageWith({ [degradedSentence]: undocumented })
  expect(await afterUndocumentedSentence(async () => later, '4s')).toBe('pass in part')
})

test('a reading that the wait for the sentence cuts short fails nothing', async () => {
  expect(await afterUndocumentedSentence(aborted, '4s')).toBe('pass in part')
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
