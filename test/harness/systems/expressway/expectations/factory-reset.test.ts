import { expect, test } from 'vitest'
import { Cluster } from '../../../../../harness/cluster.ts'
import { Expressway } from '../../../../../harness/systems/expressway/expectations/expectations.ts'
import { expectReset, keepsCertificates } from '../../../../../harness/systems/expressway/expectations/factory-reset.ts'
import { stepsOf } from '../../../../steps-of.ts'
import { simulateTime } from '../../../../until-end.ts'

test.each([
  ['X8.11.4', true],
  ['X12.5.9', true],
  ['12.5', true],
  ['X12.6', false],
  ['X12.6.4', false],
  ['X14.2.5', false],
  [undefined, false],
  ['S42700', false],
])('a factory reset of %s leaves the certificates: %s', (version, keeps) => {
  expect(keepsCertificates(version)).toBe(keeps)
})

test.for([
  ['is empty leaves no test data to remove', [], ['a']],
  ['still has its peers may still have test data', [{ number: 1, address: 'b' }], []],
  ['was not checked may still have test data', [], [], ['console-as-documented']],
])('a peer that %s', async ([, alternates, expected, without]) => {
  simulateTime()
  const destroyed = []
  const target = { nodes: [{ name: 'a', addresses: { public: '203.0.113.1' } }], bounds: {}, capabilities: {} }
  const cluster = new Cluster(target, {}, undefined)
  const console = {
    statusOrNone: async () => ({ IPv4: { Address: '203.0.113.1' } }),
    settings: async () => [],
    facts: async () => ({ peers: alternates }),
  }
  const before = { optionKeys: [], names: [], certificate: 'old', trusted: [], keepsCertificates: false }
  await stepsOf(story => {
    const pagesOf = () => ({ trusted: async () => [] })
    const expressway = new Expressway({ cluster, story, console, pagesOf, destroyed: node => destroyed.push(node) })
    Object.assign(expressway, { timeouts: { healthy: '100ms' }, certificate: async () => 'new' })
    return expectReset(expressway, cluster.node('a'), { before, change: 'hw-1' })
  }, without)
  expect(destroyed).toEqual(expected)
})
