// A member's address follows its pod, in the target and in the history.
import { expect, test } from 'vitest'
import { ClusterNode } from '../../../harness/cluster.ts'
import { followAddresses } from '../../../harness/kubernetes/addresses.ts'
import { recordAddresses } from '../../../harness/probes/addresses.ts'
import { commandsOf } from '../../../harness/systems/generic/command-endpoints.ts'
import { nodePlaces } from '../../../harness/systems/generic/registers/places.ts'
import type { GenericTarget } from '../../../harness/systems/generic/target.ts'
import { addressOf, noAddress } from '../../../harness/target/target.ts'
import { fakeKubectl, fakePod } from './fake-kubectl.ts'

const replacement = fakePod('db-0', { metadata: { uid: 'new' }, status: { podIP: '127.0.0.20' } })

test('a process that starts late gets the current addresses, and none of a pod that is gone or has ended', async () => {
  const { target, put, remove } = fakeKubectl()
  put(replacement)
  remove('db-1')
  put(fakePod('db-2', { status: { phase: 'Failed' } }))
  await followAddresses(target)
  expect(target.nodes.map(addressOf)).toEqual(['127.0.0.20', noAddress, noAddress])
})

test('scenarios, clients and the history see a change', async () => {
  const { target, put, remove } = fakeKubectl([fakePod('db-0')])
  const node = new ClusterNode(target.nodes[0])
  const [endpoint] = commandsOf({ ...target, doors: { query: { command: 'ask $HAYWIRE_ADDRESS' } } })
  const [place] = nodePlaces(target as GenericTarget)
  const events: unknown[] = []
  using _ = await recordAddresses(target, { append: event => events.push(event) as never })
  remove('db-0')
  put(replacement)
  await expect.poll(() => node.address('public')).toBe('127.0.0.20')
  expect([endpoint.env.HAYWIRE_ADDRESS, place.address]).toEqual(['127.0.0.20', '127.0.0.20'])
  expect(events).toMatchObject(['127.0.0.10', null, '127.0.0.20'].map(address => ({ value: { address } })))
})
