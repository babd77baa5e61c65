// The power loss of a node that is a pod: its worker goes off. Pods move, so the journal names that worker.
import { setTimeout as pause } from 'node:timers/promises'
import type { Access, Power } from '../../access.ts'
import type { FaultKind, Proof } from '../../fault.ts'
import { allowClientsOn, moveClientsOff } from '../../kubernetes/clients/move.ts'
import { serverOf } from '../../host/kubectl.ts'
import { controllerOf } from '../../kubernetes/membership.ts'
import { nodeGroupSign } from '../../kubernetes/node-groups.ts'
import { isReady } from '../../kubernetes/objects.ts'
import { findWorker, kubeletAnswers, podsOn, type Worker } from '../../kubernetes/workers.ts'
import { bootLimitMs, offWithin } from '../../leases/limits.ts'
import { isPod, isSwitchedByHand, kubernetesOf, plannedWorkerOf, type Target } from '../../target/target.ts'
import { eventually, type PollResult } from '../../time/eventually.ts'
import { untilCarriedOut } from '../node/interrupted-power-off.ts'
import { requireRestorable, proofOf, proveOff } from '../on-node.ts'
import { requireNoLocalData } from './local-data.ts'
import { awaitReturn, prepared, runningPod, type OnCluster } from './pods.ts'
import { asHazard, isOwnAddress, ownWorker } from './refusals.ts'

export interface PowerOff {
  /** found by `prepare`, if the node is a pod */
  worker?: string
  /** how long its kubelet took to answer before the fault */
  answerMs?: number
}

type Stages = Required<
  Pick<FaultKind<PowerOff>, 'prepare' | 'inject' | 'prove' | 'inForce' | 'heal' | 'proveHealed' | 'plan'>
>

/** A kubelet counts as silent after this time, or three times as long as it took to answer if that is more. */
const silentForMs = 2000
const answersWithinMs = 10_000
/** More than twice the default of `--node-monitor-grace-period`. */
const noticedWithin = '120s'
/** After Kubernetes has noticed, Services drop the worker's pods and operators react. */
const reactionMs = 10_000

const controlPlaneLabels = ['control-plane', 'master', 'etcd'].map(role => `node-role.kubernetes.io/${role}`)

/** For `target check`: completes "its power …". */
export async function inspectWorkerPower(node: string, context: OnCluster): Promise<string> {
  const { worker = '' } = await runningPod(node, context)
  if (!context.access.target.kubernetes?.workers?.includes(worker))
    return `is not used, because ${worker} is not in \`kubernetes.workers\``
  await requireSwitchable(worker, context)
  return `is that of ${worker}, which is on`
}

/** The power loss of machines, extended to pods. */
export function withWorkers(ofMachine: FaultKind<PowerOff> & Stages): FaultKind<PowerOff> {
  const of = (node: string, target: Target): Stages => (isPod(target, node) ? ofWorker : ofMachine)
  return {
    ...ofMachine,
    hazards: ({ kubernetes, power }) => (kubernetes?.workers && power ? [asHazard(dispensableWorker)] : []),
    makeWay,
    prepare: (found, node, context) => of(node, context.access.target).prepare(found, node, context),
    inject: (found, node, context) => of(node, context.access.target).inject(found, node, context),
    prove: (found, node, context) => of(node, context.access.target).prove(found, node, context),
    inForce: (found, node, context) => of(node, context.access.target).inForce(found, node, context),
    heal: (found, node, context) => of(node, context.access.target).heal(found, node, context),
    proveHealed: (found, node, context) => of(node, context.access.target).proveHealed(found, node, context),
    plan: (found, node, target) => of(node, target).plan(found, node, target),
    untilNoticed: ({ worker }, context) => (worker === undefined ? Promise.resolve() : untilNotReady(worker, context)),
    undo(found, node, lease, target) {
      const worker = found.worker ?? (target && isPod(target, node) ? plannedWorkerOf(target, node) : undefined)
      return worker === undefined ? ofMachine.undo(found, node, lease) : `switch on ${worker}, the worker of ${node}`
    },
  }
}

const ofWorker: Stages = {
  async prepare(_parameters, node, context) {
    const { worker = '' } = await runningPod(node, context)
    try {
      const found = await dispensableWorker(node, context)
      await requireSwitchable(found.worker, context)
      return found
    } catch (error) {
      allowClientsOn(context.access.target, worker)
      throw error
    }
  },

  async inject({ worker }, node, context) {
    await workerPower(context.access, prepared(worker)).off(context.signal)
    if (isSwitchedByHand(context.access.target, node)) context.doneByHand?.()
  },

  async prove({ worker, answerMs = 0 }, _node, context) {
    const off = await proveOff(workerPower(context.access, prepared(worker)), prepared(worker), context.signal)
    return off.proven ? proveSilent(prepared(worker), Math.max(silentForMs, 3 * answerMs), context) : off
  },

  async inForce({ worker }, _node, context) {
    const { access, signal } = context
    const state = await workerPower(access, prepared(worker))
      .status(signal)
      .catch(async (error: unknown) => {
        // A driver has no status for a machine that is being destroyed.
        const wait = { withinMs: answersWithinMs, signal }
        if (!mayBeReplaced(access) || (await isUp(prepared(worker), access.target, wait))) throw error
        return 'off'
      })
    if (state === 'on') return { proven: false, why: `something else powered ${worker} on` }
    return { proven: true, evidence: `${worker} is off` }
  },

  async heal({ worker }, node, context) {
    if (worker === undefined) return
    const power = workerPower(context.access, worker)
    await untilCarriedOut(power, node, context)
    await power.on(context.signal).catch((error: unknown) => {
      // The proof then waits until the worker is either on or removed.
      if (!mayBeReplaced(context.access)) throw error
    })
  },

  async proveHealed({ worker }, node, context) {
    if (worker === undefined) return { proven: true, evidence: 'no worker was powered off' }
    const { target } = context.access
    const power = workerPower(context.access, worker)
    const observe = async (signal: AbortSignal): Promise<PollResult<string>> => {
      if (mayBeReplaced(context.access) && !(await findWorker(target, worker, signal)))
        return { value: 'removed', satisfied: true, observed: `${worker} was removed from the cluster` }
      const value = await power.status(signal)
      // It was still powering off when the command to power on arrived.
      if (value === 'off') await power.on(signal)
      // Days later, the members and the right to ask for them may be gone.
      const runs = context.mayBeLate
        ? await isListedAsReady(worker, target, signal)
        : await isUp(worker, target, { withinMs: answersWithinMs, signal })
      const satisfied = value === 'on' && runs
      return { value, satisfied, observed: `${worker} is ${value} and ${satisfied ? 'ready' : 'not ready'}` }
    }
    const wait = { within: `${bootLimitMs(target)}ms`, every: '1s', signal: context.signal } as const
    const proof = await proofOf(eventually(`${worker} is on and ready`, observe, wait))
    if (!proof.proven) return proof
    allowClientsOn(target, worker)
    return { proven: true, evidence: `${proof.evidence}; ${await awaitReturn(node, context)}` }
  },

  plan(_parameters, node, target) {
    const worker = plannedWorkerOf(target, node)
    return {
      do: [
        { power: 'off' },
        `this stops every pod on ${worker}, in all namespaces`,
        ...(mayBeReplaced({ target }) ? [`its node group may destroy ${worker} and its local volumes`] : []),
      ],
      proof: [{ power: 'status' }, `${worker} is off within ${offWithin}, and its kubelet is silent`],
      undo: [{ power: 'on' }],
      undoProof: [{ power: 'status' }, `${worker} is on and ready within ${bootLimitMs(target) / 1000}s`],
    }
  },
}

function workerPower(access: Access, worker: string): Power {
  const power = access.workerPower?.(worker)
  if (!power) throw new Error(`the target needs \`power\`, and ${worker} in \`kubernetes.workers\``)
  return power
}

function mayBeReplaced({ target }: Pick<Access, 'target'>): boolean {
  return target.kubernetes?.workersMayBeReplaced === true
}

const moves = new Set<Promise<void>>()

/** Workers that are to lose power together wait for each other. */
async function makeWay(node: string, context: OnCluster): Promise<void> {
  const { worker = '' } = await runningPod(node, context)
  const move = moveClientsOff(context.access.target, worker, context.signal)
  moves.add(move)
  await move.finally(() => moves.delete(move))
  await Promise.allSettled(moves)
}

/** The member's worker. Rejects with the reason if it must keep its power. */
async function dispensableWorker(node: string, context: OnCluster): Promise<Required<PowerOff>> {
  const { access, signal } = context
  const found = await ownWorker(node, context)
  const worker = found.metadata.name
  const needed = await whatNeeds(found, context)
  if (needed !== undefined) throw new Error(`${worker}, the worker of ${node}, also runs ${needed}`)
  const sign = nodeGroupSign(found)
  if (sign !== undefined && !mayBeReplaced(access))
    throw new Error(
      `${worker} may be in a node group (${sign}), which can destroy a stopped machine and its local volumes. ` +
        'To accept that, set `kubernetes.workersMayBeReplaced: true`',
    )
  const pod = await runningPod(node, context)
  if (!controllerOf(pod.object))
    throw new Error(`the pod ${pod.name} has no controller, and Kubernetes deletes the pods of a worker that stays off`)
  await requireNoLocalData(pod, kubernetesOf(access.target), signal)
  const askedMs = performance.now()
  if (!(await kubeletAnswers(access.target, worker, { withinMs: answersWithinMs, signal })))
    throw new Error(`the kubelet of ${worker} does not answer, so its silence could not prove a power loss`)
  return { worker, answerMs: Math.ceil(performance.now() - askedMs) }
}

async function requireSwitchable(worker: string, { access, signal }: OnCluster): Promise<void> {
  const power = workerPower(access, worker)
  if ((await power.status(signal)) !== 'on') throw new Error(sayWrongMachine(worker))
  await requireRestorable(worker, power, signal)
}

async function whatNeeds({ metadata, status }: Worker, { access, signal }: OnCluster): Promise<string | undefined> {
  const addresses = status.addresses?.map(({ address }) => address) ?? []
  // Every pod has this variable, such as that of a CI job.
  const pods = process.env.KUBERNETES_SERVICE_HOST ? await podsOn(access.target, metadata.name, signal) : []
  if ([...addresses, ...pods.map(pod => pod.status.podIP)].some(isOwnAddress)) return 'Haywire itself'
  const server = serverOf(kubernetesOf(access.target)).url.hostname
  const isServer = addresses.some(address => server === address || server === `[${address}]`)
  const isControlPlane = isServer || controlPlaneLabels.some(label => metadata.labels?.[label] !== undefined)
  return isControlPlane ? 'the control plane, through which Haywire observes the cluster' : undefined
}

/** The driver's word alone would not show that its machine is this worker. */
async function proveSilent(worker: string, withinMs: number, { access, signal }: OnCluster): Promise<Proof> {
  return (await isUp(worker, access.target, { withinMs, signal }))
    ? { proven: false, why: sayWrongMachine(worker) }
    : { proven: true, evidence: `${worker} is off, and its kubelet is silent` }
}

async function isUp(worker: string, target: Target, wait: { withinMs: number; signal: AbortSignal }): Promise<boolean> {
  return (await isListedAsReady(worker, target, wait.signal)) && kubeletAnswers(target, worker, wait)
}

async function isListedAsReady(worker: string, target: Target, signal: AbortSignal): Promise<boolean> {
  const found = await findWorker(target, worker, signal)
  return found !== undefined && isReady(found)
}

function sayWrongMachine(worker: string): string {
  return `the power driver reports ${worker} as off, but it still runs. Check which machine \`power\` names for it`
}

async function untilNotReady(worker: string, { access, signal }: OnCluster): Promise<void> {
  const observe = async (until: AbortSignal): Promise<PollResult<undefined>> => {
    const satisfied = !(await isListedAsReady(worker, access.target, until))
    return { value: undefined, satisfied, observed: satisfied ? 'it is not ready' : 'it is ready' }
  }
  const wait = { within: noticedWithin, every: '2s', signal } as const
  const proof = await proofOf(eventually(`Kubernetes notices that ${worker} is off`, observe, wait))
  if (!proof.proven) throw new Error(proof.why)
  await pause(reactionMs, undefined, { signal })
}
