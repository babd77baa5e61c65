// Signals in a pod. The container may exit because of a kill, or be restarted by its liveness probe during a pause.
import type { FaultContext, FaultKind, Proof } from '../../fault.ts'
import { membersOf } from '../../kubernetes/members.ts'
import { eventually } from '../../time/eventually.ts'
import { proofOf } from '../on-node.ts'
import { isCalled, whyNotFirstInPod } from './processes.ts'

/** The kubelet reports an exit within a second or two, unless it is very busy. */
const reportedWithin = '15s'
/** The kubelet delays a container's second restart by 10 s, and each further one by twice as long. */
const restartedWithin = '50s'

export interface SignalledInPod {
  names: string[]
  /** of the member's container before the signal */
  containerId?: string
}

/** The same fault, but it also works if the node is a pod. */
export function alsoInPods<P extends SignalledInPod>(kind: FaultKind<P>): FaultKind<P> {
  const proving =
    (prove: FaultKind<P>['prove']): FaultKind<P>['prove'] =>
    async (...call) =>
      (await unlessExited(...call, () => prove(...call))) ?? exited(call[1])
  return {
    ...kind,

    whyImpossible({ names }, node, { nodes }) {
      const name = nodes.find(each => each.name === node)?.pod?.firstProcess
      return name !== undefined && names.some(wanted => isCalled({ name }, wanted)) ? whyNotFirstInPod : undefined
    },

    async prepare(parameters, node, context) {
      const { target } = context.access
      const prepared = (await kind.prepare?.(parameters, node, context)) ?? parameters
      const pod = target.kubernetes && (await membersOf(target).podOf(node, context.signal))
      return pod?.containerId ? { ...prepared, containerId: pod.containerId } : prepared
    },

    inject: (...call) => unlessExited(...call, () => kind.inject(...call)),
    prove: proving(kind.prove.bind(kind)),
    ...(kind.inForce && { inForce: proving(kind.inForce.bind(kind)) }),

    async heal(parameters, node, context) {
      await unlessExited(parameters, node, context, () => kind.heal(parameters, node, context))
      if (parameters.containerId !== undefined) await untilAnswering(node, context)
    },

    proveHealed: proving(kind.proveHealed.bind(kind)),
  }
}

/** A member that stays down is for the checks to judge: nothing is left to undo. */
async function untilAnswering(node: string, { access, signal }: FaultContext): Promise<void> {
  const observe = async (): Promise<{ value: undefined; satisfied: boolean; observed: string }> => {
    const knock = await access.knock(node, { withinMs: 5000, signal })
    return { value: undefined, satisfied: knock === 'accepts', observed: knock }
  }
  await proofOf(eventually(`${node} runs commands`, observe, { within: restartedWithin, every: '250ms', signal }))
}

function exited(node: string): Proof {
  return { proven: true, evidence: `the container of ${node} has exited, and restarting it is left to Kubernetes` }
}

/** Undefined if the container has exited. Its sidecar ends with it, a moment before the API server reports that. */
async function unlessExited<T>(
  { containerId }: SignalledInPod,
  node: string,
  { access, signal }: FaultContext,
  work: () => Promise<T>,
): Promise<T | undefined> {
  if (containerId === undefined) return work()
  const observe = async (): Promise<{ value: undefined; satisfied: boolean; observed: string }> => {
    const pod = await membersOf(access.target).podOf(node, signal)
    return { value: undefined, satisfied: !pod?.running || pod.containerId !== containerId, observed: 'it runs' }
  }
  if ((await observe()).satisfied) return undefined
  try {
    return await work()
  } catch (error) {
    const exit = eventually('its container has exited', observe, { within: reportedWithin, every: '50ms', signal })
    if ((await proofOf(exit)).proven) return undefined
    throw error
  }
}
