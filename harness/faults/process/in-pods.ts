// Signals in a pod. The container may exit because of a kill, or be restarted by its liveness probe during a pause.
import type { FaultContext, FaultKind, Proof } from '../../fault.ts'
import { membersOf } from '../../kubernetes/members.ts'
import { eventually, type PollResult } from '../../time/eventually.ts'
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
  const isKill = kind.returnsBy === 'restart'
  const proving =
    (prove: FaultKind<P>['prove'], { ifExited }: { ifExited: boolean }): FaultKind<P>['prove'] =>
    async (...call) =>
      (await unlessExited(...call, () => prove(...call))) ?? exited(call[1], ifExited)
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

    async inject(...call) {
      if (await hasExited(...call)) throw new Error(`the container of ${call[1]} has exited before the fault`)
      return isKill ? unlessExited(...call, () => kind.inject(...call)) : kind.inject(...call)
    },

    prove: proving(kind.prove.bind(kind), { ifExited: isKill }),
    ...(kind.inForce && { inForce: proving(kind.inForce.bind(kind), { ifExited: false }) }),

    async heal(parameters, node, context) {
      await unlessExited(parameters, node, context, () => kind.heal(parameters, node, context))
      if (parameters.containerId !== undefined) await untilAnswering(node, context)
    },

    proveHealed: proving(kind.proveHealed.bind(kind), { ifExited: true }),
  }
}

/** A member that stays down is for the checks to judge: nothing is left to undo. */
async function untilAnswering(node: string, { access, signal }: FaultContext): Promise<void> {
  const observe = async (): Promise<PollResult<undefined>> => {
    const knock = await access.knock(node, { withinMs: 5000, signal })
    return { value: undefined, satisfied: knock === 'accepts', observed: knock }
  }
  await proofOf(eventually(`${node} runs commands`, observe, { within: restartedWithin, every: '250ms', signal }))
}

function exited(node: string, proven: boolean): Proof {
  const seen = `the container of ${node} has exited, and restarting it is left to Kubernetes`
  return proven ? { proven, evidence: seen } : { proven, why: seen }
}

async function hasExited({ containerId }: SignalledInPod, node: string, context: FaultContext): Promise<boolean> {
  if (containerId === undefined) return false
  const pod = await membersOf(context.access.target).podOf(node, context.signal)
  return !pod?.running || pod.containerId !== containerId
}

/** Undefined if the container has exited. Its sidecar ends with it, a moment before the API server reports that. */
async function unlessExited<T>(
  parameters: SignalledInPod,
  node: string,
  context: FaultContext,
  work: () => Promise<T>,
): Promise<T | undefined> {
  if (parameters.containerId === undefined) return work()
  if (await hasExited(parameters, node, context)) return undefined
  const { signal } = context
  const observe = async (): Promise<PollResult<undefined>> => ({
    value: undefined,
    satisfied: await hasExited(parameters, node, context),
    observed: 'it runs',
  })
  try {
    return await work()
  } catch (error) {
    const exit = eventually('its container has exited', observe, { within: reportedWithin, every: '50ms', signal })
    if ((await proofOf(exit)).proven) return undefined
    throw error
  }
}
