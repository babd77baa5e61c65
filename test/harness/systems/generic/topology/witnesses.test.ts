// A witness votes, but it has no endpoints and the commands of `onNodes` never run on it.
import { expect, test } from 'vitest'
import type { Access } from '../../../../../harness/access.ts'
import { ClusterNode } from '../../../../../harness/cluster.ts'
import { othersThan } from '../../../../../harness/scenario/define.ts'
import { lacking } from '../../../../../harness/systems/generic/checks/health.ts'
import { notedEndpoints } from '../../../../../harness/systems/generic/noted-endpoints.ts'
import { askNodes } from '../../../../../harness/systems/generic/on-nodes.ts'
import type { GenericTarget } from '../../../../../harness/systems/generic/target.ts'
import { localShell } from '../../../../local-shell.ts'
import { MemoryCluster } from '../../../../memory-cluster.ts'
import { untilEnd } from '../../../../until-end.ts'
import { trioWith } from '../trio.ts'

const web = 'endpoints: { web: "http://NODE/" }'

test('only the nodes that serve have endpoints of their own, and `nodes` limits them further', () => {
  const target = trioWith(
    'endpoints: { web: "http://NODE/", admin: { url: "tcp://NODE:81", nodes: [n2] }, ' +
      'cli: { command: ask $HAYWIRE_NODE } }',
  )
  expect(notedEndpoints(target).map(({ name, node }) => `${name} ${node}`)).toEqual([
    'web n1',
    'web n2',
    'admin n2',
    'cli n1',
    'cli n2',
  ])
})

test.each([
  ['endpoints: { web: { url: "http://NODE/", nodes: [w] } }', 'must be one of the nodes that serve: n1, n2'],
  ['endpoints: { web: { url: "http://192.0.2.10/", nodes: [n1] } }', 'needs NODE as the host'],
])('%s is refused', (line, message) => {
  expect(() => trioWith(line)).toThrow(message)
})

test.each([
  ['', undefined],
  ['onWitnesses: { healthCheck: exit 1 }', 'w fails its health check (`healthCheck`)'],
])('a witness runs only its own health check: %s', async (line, why) => {
  const target = trioWith(
    web,
    'onNodes: { isPrimary: test $HAYWIRE_NODE != n2, healthCheck: test $HAYWIRE_NODE != w }',
    line,
  )
  const access = new MemoryCluster({ root: localShell, target }) as Access as Access<GenericTarget>
  expect(lacking(await askNodes(access, untilEnd()))).toBe(why)
})

test('the first of the other nodes is a standby, not a witness', () => {
  const nodes = trioWith(web).nodes.map(node => new ClusterNode(node))
  expect(othersThan(nodes[1] as ClusterNode, { nodes }).map(({ name, site }) => [name, site])).toEqual([
    ['n2', 'south'],
    ['w', undefined],
  ])
})
