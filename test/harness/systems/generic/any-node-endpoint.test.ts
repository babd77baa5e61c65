// An endpoint with `onAnyNode` serves if one node says so, and an error is no outage.
import { expect, test } from 'vitest'
import { askAnyNode } from '../../../../harness/systems/generic/any-node-endpoint.ts'
import { closedEndpoints } from '../../../../harness/systems/generic/health.ts'
import { localShell } from '../../../local-shell.ts'
import { MemoryCluster } from '../../../memory-cluster.ts'
import { untilEnd } from '../../../until-end.ts'
import { trioWith } from './trio.ts'

const target = trioWith('endpoints: { leader: { command: test $HAYWIRE_NODE = w, onAnyNode: true } }')
const access = new MemoryCluster({ root: localShell, target })

test.for([
  [125, 0, { value: { replied: true } }],
  [124, 1, { error: 'no node serves; n1 timed out; n2 exited 1' }],
  [125, 1, undefined],
] as const)('the nodes exit %i and %i', async ([first, second, expected]) => {
  const command = `[ $HAYWIRE_NODE = n2 ] || exit ${first}; exit ${second}`
  expect(await askAnyNode(access, { command }, untilEnd())).toEqual(expected)
})

test('it is one endpoint, and a witness cannot serve it', async () => {
  expect(await closedEndpoints(target, access)).toEqual([
    'the endpoint leader gives no answer: no node serves; n1 exited 1; n2 exited 1',
  ])
})
