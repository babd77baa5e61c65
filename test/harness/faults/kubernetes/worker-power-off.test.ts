// The power loss of a pod switches its worker, and proves that it was that machine.
import { expect, test } from 'vitest'
import { powerOff } from '../../../../harness/faults/node/power-off.ts'
import { membersOf } from '../../../../harness/kubernetes/members.ts'
import { healRun } from '../../../../harness/leases/heal.ts'
import { fakePod } from '../../kubernetes/fake-kubectl.ts'
import { podCluster } from './cluster.ts'

test('the journalled worker is powered on, even if the pod has moved', async () => {
  const { leases, parts, isOff, put, target } = podCluster()
  await leases.inject(powerOff('db-0'))
  expect(isOff('worker-0')).toBe(true)
  put(fakePod('db-0', { spec: { nodeName: 'worker-1' } }))
  await expect.poll(() => membersOf(target).podOf('db-0')).toMatchObject({ worker: 'worker-1' })
  expect(await healRun({ ...parts, by: 'guardian' })).toEqual({
    healed: ['power off db-0: worker-0 is on and ready; the pod db-0 runs on worker-1'],
    left: [],
  })
})

test('if another machine goes off, the fault is unproven and that machine is powered on', async () => {
  const { leases, on, isOff } = podCluster()
  on('/log?', { stdout: '' })
  await expect(leases.inject(powerOff('db-0'))).rejects.toThrow('reports worker-0 as off, but it still runs')
  expect(isOff('worker-0')).toBe(false)
})

test.for<[string, object]>([
  ['also runs the control plane', { metadata: { labels: { 'node-role.kubernetes.io/control-plane': '' } } }],
  ['also runs the control plane', { status: { addresses: [{ address: '192.0.2.1' }] } }],
  ['also runs Haywire itself', { status: { addresses: [{ address: '127.0.0.1' }] } }],
  ['may be in a node group', { metadata: { labels: { 'eks.amazonaws.com/nodegroup': 'db' } } }],
  ['may be in a node group', { spec: { providerID: 'aws:///eu-west-1a/i-1' } }],
  ['is not ready', { status: { conditions: [] } }],
])('refused: a worker that %s', async ([why, worker]) => {
  const { leases, setWorker } = podCluster()
  setWorker(worker)
  await expect(leases.inject(powerOff('db-0'))).rejects.toThrow(new RegExp(`not injected: .*${why}`))
})

test('with consent, a worker that its node group has destroyed needs no power', async () => {
  const { leases, parts, setWorker, on, put, target } = podCluster()
  Object.assign(parts.access.target.kubernetes ?? {}, { workersMayBeReplaced: true })
  setWorker({ metadata: { labels: { 'karpenter.sh/nodepool': 'db' } } })
  await leases.inject(powerOff('db-0'))
  const destroyed = (): Promise<never> => Promise.reject(new Error('no such instance'))
  parts.access.workerPower = () => ({ on: destroyed, off: destroyed, status: destroyed })
  on('/nodes/worker-0', { error: 'Error from server (NotFound): nodes "worker-0" not found' })
  put(fakePod('db-0', { spec: { nodeName: 'worker-7' } }))
  await expect.poll(() => membersOf(target).podOf('db-0')).toMatchObject({ worker: 'worker-7' })
  expect(await healRun({ ...parts, by: 'guardian' })).toEqual({
    healed: ['power off db-0: worker-0 was removed from the cluster; the pod db-0 runs on worker-7'],
    left: [],
  })
})
