// A drain destroys nothing, and its heal lifts only its own cordon.
import { expect, test } from 'vitest'
import { drainWorker, drainWorkerKind } from '../../../../harness/faults/kubernetes/drain-worker.ts'
import { attachmentLabel } from '../../../../harness/kubernetes/objects.ts'
import { healRun } from '../../../../harness/leases/heal.ts'
import { untilEnd } from '../../../until-end.ts'
import { fakePod } from '../../kubernetes/fake-kubectl.ts'
import { ownedBy, podCluster, type PodChanges } from './cluster.ts'

const stranger = (name: string, changes: PodChanges = {}) =>
  fakePod(name, { ...changes, metadata: { namespace: 'shop', ...changes.metadata } })

const patch = (metadata: object, unschedulable: true | null): string =>
  `patch node/worker-0 --type=merge --patch=${JSON.stringify({ metadata, spec: { unschedulable } })}`

test('it evicts the member first, spares what belongs on the worker, and is healed from the journal', async () => {
  const { leases, parts, changes } = podCluster({}, [
    stranger('web'),
    stranger('agent', { metadata: ownedBy('DaemonSet') }),
    stranger('client', { metadata: { ownerReferences: [], labels: { [attachmentLabel]: 'a' } } }),
  ])
  const { id } = await leases.inject(drainWorker('db-0'))
  expect((await healRun({ ...parts, by: 'heal' })).left).toEqual([])
  expect(changes()).toEqual([
    patch({ resourceVersion: '7', annotations: { 'io.haywire.cordon': id } }, true),
    'create --raw /api/v1/namespaces/db/pods/db-0/eviction --filename=-',
    'create --raw /api/v1/namespaces/shop/pods/web/eviction --filename=-',
    patch({ resourceVersion: '7', annotations: { 'io.haywire.cordon': null } }, null),
  ])
})

test("someone else's cordon is neither lifted nor taken over", async () => {
  const { leases, parts, changes, setWorker } = podCluster()
  await leases.inject(drainWorker('db-0'))
  const before = changes()
  setWorker({ spec: { unschedulable: true } })
  expect((await healRun({ ...parts, by: 'heal' })).left).toEqual([])
  await expect(leases.inject(drainWorker('db-0'))).rejects.toThrow('the worker worker-0 is already cordoned')
  expect(changes()).toEqual(before)
})

test('the heal of an interrupted drain changes the worker, so that a late cordon conflicts', async () => {
  const { parts, changes } = podCluster()
  const context = { ...parts, lease: 'a', deadlineMs: 0, signal: untilEnd(), armed: () => undefined }
  await drainWorkerKind.heal({ worker: 'worker-0' }, 'db-0', { ...context, unproven: 'interrupted' })
  expect(changes().map(call => /"annotations":(.*)}}/.exec(call)?.[1])).toEqual([
    '{"io.haywire.cordon-cancelled":"a"}',
    '{"io.haywire.cordon-cancelled":null}',
  ])
})

const ownEviction = 'create --raw /api/v1/namespaces/db/pods/db-0/eviction --filename=-'

test.for<[string, PodChanges]>([
  ['has no controller', { metadata: { ownerReferences: [] } }],
  ['has local data', { spec: { volumes: [{ name: 'cache', emptyDir: {} }] } }],
  ['runs Haywire', { status: { podIP: '127.0.0.1' } }],
])('a neighbour that %s stays, and the proof says so', async ([why, other]) => {
  const { leases, changes, parts } = podCluster({}, [stranger('web', other)])
  await leases.inject(drainWorker('db-0'))
  expect(changes().slice(1)).toEqual([ownEviction])
  expect(parts.faults().at(-1)?.detail).toContain(`not evicted: shop/web (${why})`)
})

test('it can evict only the member, and lets an operator move that', async () => {
  const { leases, changes, on } = podCluster({}, [stranger('web')])
  on('/eviction', { error: 'Error from server: admission webhook "cleaner" denied the request: it will be rolled' })
  await leases.inject(drainWorker('db-0', { evict: 'member' }))
  expect(changes().slice(1)).toEqual([ownEviction])
})

test.for<[string, PodChanges]>([
  ['db-0 runs on worker-9, which is not in', { spec: { nodeName: 'worker-9' } }],
  ['db-0 and db-1 share the worker worker-1', { spec: { nodeName: 'worker-1' } }],
  ['would leave the pod db-0 running', { metadata: ownedBy('DaemonSet') }],
])('refused: %s', async ([why, own]) => {
  const { leases, changes } = podCluster(own)
  await expect(leases.inject(drainWorker('db-0'))).rejects.toThrow(why)
  expect(changes()).toEqual([])
})
