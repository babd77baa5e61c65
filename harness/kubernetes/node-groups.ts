// Recognizes a worker that a cloud or a controller may replace if it is powered off.
import type { Worker } from './workers.ts'

/** Labels and annotations. */
const marks = [
  'eks.amazonaws.com/nodegroup',
  'alpha.eksctl.io/nodegroup-name',
  'karpenter.sh/nodepool',
  'cloud.google.com/gke-nodepool',
  'kubernetes.azure.com/agentpool',
  'doks.digitalocean.com/node-pool',
  'lke.linode.com/pool-id',
  'k8s.scaleway.com/pool-name',
  'kops.k8s.io/instancegroup',
  'worker.gardener.cloud/pool',
  'cluster.x-k8s.io/machine',
  'machine.openshift.io/machine',
]

/** What suggests that the worker is in a node group, if anything does. */
export function nodeGroupSign({ metadata, spec }: Worker): string | undefined {
  const own = { ...metadata.annotations, ...metadata.labels }
  const mark = marks.find(name => name in own)
  // A self-managed scaling group leaves no mark on its machines.
  return mark ? `${mark}=${own[mark]}` : spec.providerID?.match(/^(?:aws|gce|azure):.*/)?.[0]
}
