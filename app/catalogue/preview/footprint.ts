// Says what Haywire adds to a Kubernetes cluster, and what it may touch there.
import type { KubernetesAbility, Target } from '../../../harness/target/target.ts'

const abilities: Record<KubernetesAbility, string> = {
  sidecar: 'add sidecars',
  delete: 'delete pods',
  evict: 'evict pods',
  drain: 'drain workers',
}

/** Empty if the nodes are not pods. */
export function footprintOf({ kubernetes, nodes, power }: Target): string[] {
  if (!kubernetes) return []
  const { context, namespace, selector, workers = [], lacks = {} } = kubernetes
  const ofWorkers = [...(lacks.drain ? [] : ['drain']), ...(power ? ['power off'] : [])].join(' or ')
  const sidecars = "adds: sidecars (ephemeral containers), which stop afterwards, but stay in a pod's spec for its life"
  return [
    `kubernetes: context ${context}, namespace ${namespace}`,
    `touches: the pods with ${selector}: ${nodes.map(({ name }) => name).join(', ')}`,
    workers.length > 0 && ofWorkers
      ? `workers: a run may ${ofWorkers} ${workers.join(', ')}, with all pods on them, of any namespace`
      : 'workers: none is drained or powered off',
    ...(power && kubernetes.workersMayBeReplaced ? ['warning: a node group may destroy a worker that is off'] : []),
    ...(lacks.sidecar ? [] : [sidecars]),
    "adds: a client pod, which is deleted afterwards; client commands in it get a member's variables and Secrets",
    ...Object.entries(lacks)
      .filter(([ability]) => ability !== 'drain' || workers.length > 0)
      .map(([ability, why]) => `cannot ${abilities[ability as KubernetesAbility]}: ${why}`),
  ]
}
