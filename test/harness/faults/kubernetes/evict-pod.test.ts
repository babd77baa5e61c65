// A budget's refusal is a reason, never a reason to delete the pod.
import { expect, test } from 'vitest'
import { evictPodKind } from '../../../../harness/faults/kubernetes/evict-pod.ts'
import { untilAllowed } from '../../../../harness/faults/kubernetes/pods.ts'
import { untilEnd } from '../../../until-end.ts'
import { podCluster } from './cluster.ts'

test('a dry run finds the budget before the run', async () => {
  const { on, parts, changes } = podCluster()
  on('/eviction', { error: "Error from server (TooManyRequests): it would violate the pod's disruption budget." })
  const [whyNot] = evictPodKind.hazards?.(parts.access.target) ?? []
  await expect(whyNot('db-0', { ...parts, signal: untilEnd() })).rejects.toThrow(
    'a PodDisruptionBudget forbids evicting db-0',
  )
  expect(changes()).toEqual(['create --raw /api/v1/namespaces/db/pods/db-0/eviction?dryRun=All --filename=-'])
})

test('a refusal that lasts is an error', async () => {
  const refused = untilAllowed(async () => 'it is forbidden', { within: '1ms', signal: untilEnd() })
  await expect(refused).rejects.toThrow('for 1ms, it is forbidden')
})
