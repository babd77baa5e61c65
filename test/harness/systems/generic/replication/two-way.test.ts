// The guarantee two-way-replication: on literal histories of a pair, before the first fault, and in a target file.
import { expect, test } from 'vitest'
import { readTargetText } from '../../../../../app/targets/target-file.ts'
import type { HistoryEvent } from '../../../../../harness/history/history.ts'
import { nodeEnvOf } from '../../../../../harness/own-commands.ts'
import { directionNow } from '../../../../../harness/systems/generic/replication/expectation.ts'
import { standbysFollowThePrimary } from '../../../../../harness/systems/generic/replication/standbys-follow-the-primary.ts'
import type { GenericTarget } from '../../../../../harness/systems/generic/target.ts'
import { localShell } from '../../../../local-shell.ts'
import { MemoryCluster } from '../../../../memory-cluster.ts'
import { untilEnd } from '../../../../until-end.ts'
import { said } from '../../../checks/operations.ts'
import { hit, state, viewOn } from './replicated.ts'

const both = { a: 'b', b: 'a' }
const before = state(0, 10, 'a', both)

function direction(twoWayReplication: boolean, ...events: HistoryEvent[][]): string {
  const pair = { twoWayReplication, nodes: ['a', 'b'].map(name => ({ name, addresses: {} })) }
  const own = events.flat().filter(event => !('node' in event) || event.node !== 'c')
  return said(standbysFollowThePrimary.judge(viewOn(pair, {}, own)))
}

const failover = [
  before,
  hit(10, 30, 'a'),
  state(14, 30, 'b', {}).filter(event => 'node' in event && event.node === 'b'),
]

test('a pair passes if both directions return after a failover', () => {
  expect(direction(true, ...failover, state(30, 35, 'b', { a: 'b' }), state(35, 100, 'b', both))).toBe(
    'pass: replication ran b → a, a → b, before and after',
  )
})

test('without the guarantee, the primary still must follow nobody', () => {
  expect(direction(false, ...failover, state(30, 100, 'b', both))).toMatch(/^fail: .*the primary a replicates from b/)
})

test.for<[Record<string, string>, string]>([
  [{ a: 'b' }, 'the primary b does not replicate from its standby a ('],
  [{ a: 'b', b: 'b' }, 'the primary b does not replicate from its standby a, but from "b"'],
  [{ a: 'b', b: 'vip' }, 'the primary b does not replicate from its standby a, but from "vip"'],
  [{ b: 'a' }, 'a does not replicate from any node, while b is primary'],
])('%j after the recovery fails', ([upstreams, why]) => {
  expect(direction(true, ...failover, state(30, 100, 'b', upstreams))).toContain(
    `fail: expected replication in both directions within 30 s (convergence) of the heal; 69 s after the heal at 30 s, ${why}`,
  )
})

test('a return channel that is dead from the start, or dies during the watch, fails', () => {
  expect(direction(true, state(0, 10, 'a', { b: 'a' }), hit(10, 20, 'b'), state(20, 100, 'a', both))).toMatch(
    /^fail: .*before the first fault, the primary a does not replicate from its standby b/,
  )
  expect(direction(true, ...failover, state(30, 90, 'b', both), state(90, 100, 'b', { a: 'b' }))).toMatch(/^fail/)
})

test.for<[number, string]>([
  [30, 'pass'],
  [40, 'fail'],
])('a primary that notices at %i s that its standby was cut off until 20 s: %s', ([noticed, verdict]) => {
  const reconnection = [state(noticed, noticed + 4, 'a', { b: 'a' }), state(noticed + 4, 100, 'a', both)]
  const result = direction(true, state(0, noticed, 'a', both), hit(10, 20, 'b', 'isolate'), ...reconnection)
  expect(result.split(':')[0]).toBe(verdict)
})

test('an impaired primary may lose its own upstream until it has recovered', () => {
  const impaired = [hit(10, 50, 'a', 'flap-links'), state(10, 52, 'a', { b: 'a' })]
  expect(direction(true, before, ...impaired, state(52, 100, 'a', both))).toMatch(/^pass/)
  expect(direction(true, before, ...impaired, state(52, 100, 'a', { b: 'a' }))).toMatch(/^fail/)
})

const stated = 'guarantees: [two-way-replication]'

const node = (name: string, more = ''): string =>
  `{ name: ${name}, ssh: { host: ${name}, user: root, hostKey: ssh-rsa AAAA, agent: true }, ${more} }`

function targetWith(keys: string, third = ''): GenericTarget {
  const text = `name: lab\nsystem: generic\nendpoints: { web: 'http://NODE/' }\nnodes: [${node('a')}, ${node('b')}, ${third}]\n${keys}`
  return readTargetText(Buffer.from(text), 'lab.yaml') as GenericTarget
}

test('the guarantee needs a pair that prints its upstreams', () => {
  expect(() => targetWith(`${stated}\nonNodes: { isPrimary: role }`)).toThrow(
    'guarantees: `two-way-replication` needs `onNodes.replicatesFrom`',
  )
  const commands = `${stated}\nonNodes: { isPrimary: role, replicatesFrom: source }`
  expect(() => targetWith(commands, node('c'))).toThrow(
    'guarantees: `two-way-replication` needs exactly two nodes with data',
  )
  expect(targetWith(commands, node('c', 'role: witness')).promises).toEqual(['two-way-replication'])
})

test('commands are told of the guarantee', () => {
  const commands = 'onNodes: { isPrimary: role, replicatesFrom: source $HAYWIRE_TWO_WAY }'
  expect([`${commands}\n${stated}`, commands].map(keys => nodeEnvOf(targetWith(keys)))).toEqual([
    { HAYWIRE_TWO_WAY: '1' },
    {},
  ])
})

test.for([
  [stated, 'b', 'b → a, a → b'],
  [stated, '', 'the primary a does not replicate from its standby b'],
  [
    '',
    'b',
    'the primary a replicates from b (if both nodes should replicate from each other, add `two-way-replication` to `guarantees`)',
  ],
])('before the first fault, with %j and a primary that follows %j: %s', async ([keys, upstream, observed]) => {
  const target = targetWith(`${keys}\nonNodes:
  isPrimary: test $HAYWIRE_NODE = a
  replicatesFrom: case $HAYWIRE_NODE in a) echo ${upstream} ;; b) echo a ;; esac`)
  const access = new MemoryCluster({ root: localShell, target }) as never
  expect((await directionNow(access, untilEnd())).observed).toBe(observed)
})
