// Finds the ports through which Kubernetes or an operator decides on a failover, so that a partition can cut them.
import { hostAndPortOf } from '../../../harness/endpoints/addresses.ts'
import { failedAs, kubectlJson } from '../../../harness/host/kubectl.ts'
import { controllerOf } from '../../../harness/kubernetes/membership.ts'
import type { MemberPod } from '../../../harness/kubernetes/members.ts'
import type { ServicePort } from '../../../harness/kubernetes/clients/services.ts'
import type { GenericTarget } from '../../../harness/systems/generic/target.ts'
import type { KubernetesAccess } from '../../../harness/target/target.ts'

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

/** If an operator owns the pod: the port of its readiness probe, unless clients use that too. */
export function statusPortsOf(
  { object, container }: MemberPod,
  { doors }: GenericTarget,
  services: ServicePort[],
): number[] | undefined {
  const owner = controllerOf(object)
  if (!owner || builtInControllers.includes(owner.kind)) return undefined
  const { readinessProbe, ports = [] } = object.spec.containers.find(({ name }) => name === container) ?? {}
  const probed = readinessProbe?.httpGet?.port
  const port = typeof probed === 'string' ? ports.find(({ name }) => name === probed)?.containerPort : probed
  const ofClients = [
    ...Object.values(doors).flatMap(endpoint => ('url' in endpoint ? hostAndPortOf(new URL(endpoint.url)).port : [])),
    ...services.filter(({ backends }) => backends > 0).map(({ targetPort }) => targetPort),
  ]
  return port === undefined || ofClients.includes(port) ? [] : [port]
}
