// Finds a target's current members and what Haywire may do to them, without changing anything.
import { findServices } from '../../../harness/kubernetes/clients/services.ts'
import { identified } from '../../../harness/kubernetes/identity.ts'
import { kubectlJson } from '../../../harness/host/kubectl.ts'
import { memberPod, type MemberPod } from '../../../harness/kubernetes/members.ts'
import { controllerOf, mayBeMember, workloadOf } from '../../../harness/kubernetes/membership.ts'
import type { List, Pod } from '../../../harness/kubernetes/objects.ts'
import { listPods } from '../../../harness/kubernetes/pod-watch.ts'
import { lacksOn } from '../../../harness/kubernetes/rights.ts'
import type { GenericTarget } from '../../../harness/systems/generic/target.ts'
import type { KubernetesAccess, Target, TargetNode } from '../../../harness/target/target.ts'
import { asUnfit, ExitError, exitCodes } from '../../exit.ts'
import { chooseMembers } from './choose-members.ts'
import { requireHarmlessLabels } from './client-labels.ts'
import { apiPortsOf, sparedPortsOf } from './control-ports.ts'
import { isServiceId } from '../../../harness/target/untested.ts'
import { untestedServices } from './untested-services.ts'

const operatorId = 'operator'

/** Leaves a target without pods as it is. Throws ExitError 2 or 3. */
export async function surveyed<T extends Target & { recognize?: string }>(target: T, signal?: AbortSignal): Promise<T> {
  const { kubernetes: written } = target
  if (!written) return target
  try {
    const pods = [...(await listPods(written, signal)).pods.values()]
    const nodes = chooseMembers(pods, written, target.recognize)
    const members = pods.filter(mayBeMember)
    if (nodes.length !== target.nodes.length)
      throw new Error(`the selector ${written.selector} matched ${target.nodes.length} pods, and now ${nodes.length}`)
    const [first] = members.map(pod => runningMember(pod, nodes))
    await requireWholeWorkloads(members, written, signal)
    const lacks = first && (await lacksOn(written, first, signal))
    const found = await findServices(written, members, signal)
    requireHarmlessLabels(written, found?.services)
    const generic = target as T & GenericTarget
    const { ports, doubt } = first ? await sparedPortsOf(first, generic, found?.ports ?? [], signal) : {}
    const operator = doubt
      ? [{ id: operatorId, why: `a partition does not cut off an operator, because ${doubt}` }]
      : []
    const kubernetes = {
      ...(await identified(written, signal)),
      lacks,
      apiPorts: await apiPortsOf(written, signal),
      sparedPorts: ports,
    }
    const ofPresets = target.untested?.filter(({ id }) => !isServiceId(id) && id !== operatorId) ?? []
    return withLacksApplied({
      ...target,
      nodes,
      kubernetes,
      untested: [...ofPresets, ...operator, ...untestedServices(generic, found, members)],
    })
  } catch (error) {
    signal?.throwIfAborted()
    return asUnfit(error)
  }
}

/** Without a sidecar, a pod is like a machine without a root shell. */
export function withLacksApplied<T extends Target>(target: T): T {
  if (target.kubernetes?.lacks?.sidecar === undefined) return target
  return {
    ...target,
    nodes: target.nodes.map(node => ({ ...node, pod: node.pod && { ...node.pod, withoutSidecar: true } })),
    capabilities: { ...target.capabilities, nft: false, recorder: false },
  }
}

function runningMember(object: Pod, nodes: TargetNode[]): MemberPod {
  const pod = memberPod(object, nodes.find(({ name }) => name === object.metadata.name)?.pod?.container ?? '')
  if (pod.running && !pod.terminating) return pod
  throw new Error(
    `the pod ${pod.name} is ${pod.terminating ? 'terminating' : 'not running'}. Wait until all members run.`,
  )
}

/** An unwatched member could be a second primary. A label that follows the role would also lose pods at a failover. */
async function requireWholeWorkloads(members: Pod[], access: KubernetesAccess, signal?: AbortSignal): Promise<void> {
  // An operator's own resource may also own proxies and tools.
  const replicas = members.filter(pod => ['StatefulSet', 'ReplicaSet'].includes(controllerOf(pod)?.kind ?? ''))
  const workloads = new Set(replicas.map(workloadOf))
  const names = new Set(members.map(({ metadata }) => metadata.name))
  const words = ['get', '--raw', `/api/v1/namespaces/${access.namespace}/pods`]
  const { items } = await kubectlJson<List<Pod>>(access, words, { signal })
  const missed = items.find(pod => mayBeMember(pod) && workloads.has(workloadOf(pod)) && !names.has(pod.metadata.name))
  if (missed)
    throw new ExitError(
      exitCodes.usage,
      `the selector ${access.selector} leaves out ${missed.metadata.name} of the ${workloadOf(missed)}. ` +
        'Use labels that all members have, whatever their role.',
    )
}
