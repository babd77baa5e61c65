// The contracts of the faults that remove a pod, or take its worker away.
import { expect, test } from 'vitest'
import { deletePod, deletePodKind } from '../../harness/faults/kubernetes/delete-pod.ts'
import { drainWorker, drainWorkerKind } from '../../harness/faults/kubernetes/drain-worker.ts'
import { evictPod, evictPodKind } from '../../harness/faults/kubernetes/evict-pod.ts'
import { powerOff, powerOffKind } from '../../harness/faults/node/power-off.ts'
import { kubectl } from '../../harness/host/kubectl.ts'
import { hazardsOn } from '../../harness/systems/hazards.ts'
import { accessTo } from '../../harness/systems/index.ts'
import { kubernetesOf, type Target } from '../../harness/target/target.ts'
import { faultContract } from '../harness/faults/contract.ts'
import { untilEnd } from '../until-end.ts'
import { target as lab } from './cluster.ts'

/** Each member needs a worker of its own. `ready` waits for the node, which `haywire heal` does not. */
export function podFaultContracts(attached: Target, node: string, ready: () => Promise<void>): void {
  const kubernetes = { ...kubernetesOf(attached), workers: kubernetesOf(lab).workers }
  const careful = { ...attached, kubernetes, power: lab.power }
  const target = { ...careful, kubernetes: { ...kubernetes, mayDeleteData: true as const } }
  test('without --destroy, a pod with files in its only volume, an emptyDir, stays', async () => {
    await ready()
    const access = accessTo(careful)
    const hazards = await hazardsOn(node, access, untilEnd()).finally(() => access.close())
    const refused = hazards.flatMap(({ faults, why }) => (why.includes('would lack /data/index.html') ? faults : []))
    expect(refused.toSorted()).toEqual(['delete-pod', 'drain-worker', 'evict-pod', 'power-off'])
  })
  const isCordoned = async (): Promise<boolean> =>
    (await kubectl(kubernetes, ['get', 'nodes'])).includes('SchedulingDisabled')
  for (const { kind, ...subject } of [
    { kind: deletePodKind, fault: deletePod(node) },
    { kind: evictPodKind, fault: evictPod(node) },
    { kind: drainWorkerKind, fault: drainWorker(node), inForce: isCordoned },
    { kind: powerOffKind, fault: powerOff(node) },
  ])
    faultContract({
      title: 'on Kubernetes',
      kind,
      ready,
      timeoutMs: 180_000,
      open: async () => ({ access: accessTo(target), ...subject }),
    })
}
