// A pod is deleted by its uid, and only if it would return unharmed.
import { expect, test } from 'vitest'
import { deletePod } from '../../../../harness/faults/kubernetes/delete-pod.ts'
import { membersOf } from '../../../../harness/kubernetes/members.ts'
import { fakePod } from '../../kubernetes/fake-kubectl.ts'
import { ownedBy, podCluster, type PodChanges } from './cluster.ts'

test('it names the uid and keeps the grace period; a replacement that crashes is left to the checks', async () => {
  const { leases, inputs, put, parts } = podCluster()
  const lease = await leases.inject(deletePod('db-0'))
  expect(inputs()).toEqual(['{"apiVersion":"v1","kind":"DeleteOptions","preconditions":{"uid":"uid-db-0"}}'])
  parts.access.knock = async () => 'refuses'
  const state = { waiting: { reason: 'CrashLoopBackOff' } }
  put(fakePod('db-0', { status: { containerStatuses: [{ name: 'db', ready: false, restartCount: 1, state }] } }))
  await lease.heal()
  expect(parts.faults().at(-1)?.detail).toBe('the pod db-0 does not run (CrashLoopBackOff)')
})

const withClaim = {
  volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data-0' } }],
  containers: [{ name: 'db', image: 'db:1', volumeMounts: [{ name: 'data', mountPath: '/data' }] }],
}

const withHook = (script: string, terminationGracePeriodSeconds = 604_800): PodChanges => ({
  spec: {
    terminationGracePeriodSeconds,
    containers: [{ name: 'db', image: 'db:1', lifecycle: { preStop: { exec: { command: ['sh', '-c', script] } } } }],
  },
})
const awaitsQuorum = withHook('rabbitmq-upgrade await_online_quorum_plus_one -t 604800')

test.for([awaitsQuorum, withHook('hand-over', 30)])('a hook that ends soon is no obstacle: %#', async pod => {
  const { leases, changes, on } = podCluster(pod)
  on('quorum_critical', { stdout: '' })
  await leases.inject(deletePod('db-0'))
  expect(changes()).toEqual(['delete --raw /api/v1/namespaces/db/pods/db-0 --filename=-'])
})

test.for<[string, PodChanges]>([
  ['nothing would bring it back', { metadata: { ownerReferences: [] } }],
  ['Lower its terminationGracePeriodSeconds', withHook('hand-over')],
  ['queue orders would lose quorum', awaitsQuorum],
  ['is a static pod', { metadata: ownedBy('Node') }],
  ['is terminating', { metadata: { deletionTimestamp: 'soon' } }],
  ['both could write to the volume claim data-0', { metadata: ownedBy('ReplicaSet'), spec: withClaim }],
  ['has a pending update', { metadata: { labels: { 'controller-revision-hash': 'old' } } }],
])('refused: %s', async ([why, pod]) => {
  const { leases, changes, on } = podCluster(pod)
  on('quorum_critical', { error: 'queue orders would lose quorum' })
  on('statefulsets/db', { json: { spec: { updateStrategy: { type: 'OnDelete' } }, status: { updateRevision: 'new' } } })
  await expect(leases.inject(deletePod('db-0'))).rejects.toThrow(why)
  expect(changes()).toEqual([])
})

test.for([
  [137, { of: 'pod', waitedMs: 30_000, killed: 'timeout' }],
  [143, undefined],
] as const)('a container that exits with %i', async ([exitCode, stop]) => {
  const { leases, on, put, parts, calls } = podCluster()
  const gone = 'fieldSelector=metadata.name'
  on(gone, { json: { items: [fakePod('db-0')] } })
  const injected = leases.inject(deletePod('db-0'))
  await expect.poll(() => calls().join(), { timeout: 20_000 }).toContain(gone)
  const state = { terminated: { exitCode, reason: 'Error' } }
  put(fakePod('db-0', { status: { containerStatuses: [{ name: 'db', ready: false, restartCount: 0, state }] } }))
  const runs = async () => (await membersOf(parts.access.target).podOf('db-0'))?.running
  await expect.poll(runs, { timeout: 20_000 }).toBe(false)
  on(gone, { json: { items: [] } })
  await injected
  expect(parts.faults().at(-1)?.stop).toEqual(stop)
})
