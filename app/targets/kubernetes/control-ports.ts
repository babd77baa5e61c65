// Finds the ports by which a partition cuts a pod off from Kubernetes or an operator, which may decide on a failover.
import { hostAndPortOf } from '../../../harness/endpoints/addresses.ts'
import { failedAs, kubectlJson } from '../../../harness/host/kubectl.ts'
import { controllerOf } from '../../../harness/kubernetes/membership.ts'
import type { MemberPod } from '../../../harness/kubernetes/members.ts'
import type { Pod, PodContainer } from '../../../harness/kubernetes/objects.ts'
import { statefulSetOf } from '../../../harness/kubernetes/stateful-set.ts'
import type { ServicePort } from '../../../harness/kubernetes/clients/services.ts'
import type { GenericTarget } from '../../../harness/systems/generic/target.ts'
import { kubernetesOf, type KubernetesAccess } from '../../../harness/target/target.ts'

const builtInControllers = ['StatefulSet', 'ReplicaSet', 'ReplicationController', 'DaemonSet', 'Node']

/** The API server tells every user the address that it advertises to pods. A gateway may withhold that. */
export async function apiPortsOf(access: KubernetesAccess, signal?: AbortSignal): Promise<number[]> {
  type Versions = { serverAddressByClientCIDRs?: { serverAddress: string }[] | null }
  const versions = await kubectlJson<Versions>(access, ['get', '--raw', '/api'], { signal }).catch((error: unknown) => {
    if (!failedAs(error, 'forbidden', 'not-found')) throw error
  })
  return (versions?.serverAddressByClientCIDRs ?? []).flatMap(
    ({ serverAddress }) => serverAddress.match(/(?<=:)\d+$/)?.map(Number) ?? [],
  )
}

/**
 * An operator can watch a member at any port, so a partition spares only those of clients and the kubelet. Empty if
 * no operator could choose a primary. `doubt` says why one may not be cut off.
 */
export async function sparedPortsOf(
  { object }: MemberPod,
  target: GenericTarget,
  services: ServicePort[],
  signal?: AbortSignal,
): Promise<{ ports?: number[]; doubt?: string }> {
  const urls = Object.values(target.doors).flatMap(endpoint => ('url' in endpoint ? endpoint.url : []))
  const owner = controllerOf(object)
  if (!owner || target.onNodes.holds === undefined) return {}
  const isOperatorsOwn = !builtInControllers.includes(owner.kind)
  const set = await statefulSetOf(object, kubernetesOf(target), signal)
  if (owner.kind === 'StatefulSet' && !set) return { doubt: `the StatefulSet ${owner.name} cannot be read` }
  if (!isOperatorsOwn && !set?.metadata.ownerReferences?.length) return {}
  if (urls.length === 0 && !services.some(({ name, backends }) => backends > 0 && !name.endsWith('-metrics')))
    return { doubt: "no endpoint or Service names the clients' port" }
  const ofClients = [
    ...urls.map(url => hostAndPortOf(new URL(url)).port),
    ...services.flatMap(({ backends, targetPort }) => (backends > 0 ? (targetPort ?? []) : [])),
  ]
  // CloudNativePG asks at the port of the readiness probe, and waits until the kubelet agrees.
  const watched = isOperatorsOwn ? probedPorts(object, ['readinessProbe']) : []
  // A restart by the kubelet would hide a split brain.
  const ofKubelet = probedPorts(object, ['readinessProbe', 'livenessProbe', 'startupProbe'])
  return { ports: [...new Set([...ofClients, ...ofKubelet.filter(port => !watched.includes(port))])] }
}

function probedPorts({ spec }: Pod, probes: (keyof PodContainer & `${string}Probe`)[]): number[] {
  return spec.containers.flatMap(container =>
    probes.flatMap(probe => {
      const { httpGet, tcpSocket, grpc } = container[probe] ?? {}
      const port = (httpGet ?? tcpSocket ?? grpc)?.port
      return (typeof port === 'string' ? container.ports?.find(({ name }) => name === port)?.containerPort : port) ?? []
    }),
  )
}
