// Moves the clients away from a worker before a fault hits it. The old pod serves until every process uses the new one.
import { kubernetesOf, type PodTarget } from '../../target/target.ts'
import { textOf } from '../../text/error-text.ts'
import { dismissRelays } from './in-pod.ts'
import { clientPod, clientPods, deleteClients, isUsable, NoWorkerLeft, numberOf } from './pods.ts'

/** By attachment. For about a minute, the scheduler still places pods on a worker that is off. */
const avoidedWorkers = new Map<string | undefined, Set<string>>()
let moving: Promise<unknown> = Promise.resolve()

/** If no other worker is left, the clients stay, and their evidence is missing during the fault. */
export async function moveClientsOff(target: PodTarget, worker: string, signal: AbortSignal): Promise<void> {
  const { attachment, clients } = kubernetesOf(target)
  if (!clients) return
  const avoided = (avoidedWorkers.get(attachment) ?? new Set()).add(worker)
  avoidedWorkers.set(attachment, avoided)
  const moved = moving.then(() => move(target, worker, avoided, signal))
  moving = moved.catch(() => undefined)
  await moved.catch((cause: unknown) => {
    if (cause instanceof NoWorkerLeft) return
    avoided.delete(worker)
    signal.throwIfAborted()
    throw new Error(`the client pod cannot be moved off ${worker}: ${textOf(cause)}`, { cause })
  })
}

export function allowClientsOn(target: PodTarget, worker: string): void {
  avoidedWorkers.get(kubernetesOf(target).attachment)?.delete(worker)
}

async function move(target: PodTarget, worker: string, avoided: Set<string>, signal: AbortSignal): Promise<void> {
  const access = kubernetesOf(target)
  const pods = await clientPods(access, signal)
  for (const pod of pods.filter(one => isUsable(one) && one.spec.nodeName === worker)) {
    await clientPod(target, signal, [...avoided])
    await dismissRelays(access, pod.metadata.name, signal)
    await deleteClients(access, numberOf(pod))
  }
}
