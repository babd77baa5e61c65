// No fault deletes a member's data with its pod, unless the run has `--destroy`.
import { expect, test } from 'vitest'
import { deletePod } from '../../../../harness/faults/kubernetes/delete-pod.ts'
import { drainWorker } from '../../../../harness/faults/kubernetes/drain-worker.ts'
import { evictPod } from '../../../../harness/faults/kubernetes/evict-pod.ts'
import { powerOff } from '../../../../harness/faults/node/power-off.ts'
import type { Volume } from '../../../../harness/kubernetes/objects.ts'
import { kubernetesOf } from '../../../../harness/target/target.ts'
import { podCluster, type PodChanges } from './cluster.ts'

const data = { name: 'data', emptyDir: {} }
const claim = { name: 'claim', persistentVolumeClaim: { claimName: 'claim-0' } }
const hasFile = { stdout: '/data/wal\n' }

/** The member's container mounts the volumes, except `unused`. */
function mounting(volumes: Volume[], unused: Volume[] = []): PodChanges {
  const volumeMounts = volumes.map(({ name }) => ({ name, mountPath: `/${name}` }))
  return { spec: { volumes: [...volumes, ...unused], containers: [{ name: 'db', image: 'db:1', volumeMounts }] } }
}

test.for([
  ['a deletion', deletePod, mounting([data])],
  ['an eviction', evictPod, mounting([{ name: 'data', ephemeral: {} }])],
  ['a drain', drainWorker, mounting([data], [claim])],
  ['a power loss', powerOff, mounting([{ name: 'data', emptyDir: { medium: 'Memory' } }])],
] as const)('%s is refused', async ([, fault, pod]) => {
  const { leases, changes, on, isOff } = podCluster(pod)
  on('find -H /data', hasFile)
  await expect(leases.inject(fault('db-0'))).rejects.toThrow(
    'db-0 has no persistent volume claim, and a new pod would lack /data/wal. ' +
      'To accept that loss, add --destroy to `haywire run`',
  )
  expect([changes(), isOff('worker-0')]).toEqual([[], false])
})

test('a volume that cannot be listed may hold data', async () => {
  const { leases, on } = podCluster(mounting([data]))
  on('find -H /data', { error: 'find: Permission denied' })
  await expect(leases.inject(deletePod('db-0'))).rejects.toThrow('any files in /data, which cannot be listed')
})

test.for([
  ['beside a claim', mounting([data, claim]), hasFile, {}],
  ['that is empty', mounting([data]), { stdout: '' }, {}],
  ['with --destroy', mounting([data]), hasFile, { mayDeleteData: true }],
] as const)('an emptyDir %s is no obstacle', async ([, pod, listed, consent]) => {
  const { leases, changes, on, parts } = podCluster(pod)
  Object.assign(kubernetesOf(parts.access.target), consent)
  on('find -H /data', listed)
  await leases.inject(deletePod('db-0'))
  expect(changes()).toHaveLength(1)
})
