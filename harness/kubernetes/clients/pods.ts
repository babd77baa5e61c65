// Finds the client pod of an attachment. Any process that finds none starts one, so a later heal has a client too.
import { kubernetesOf, type KubernetesAccess, type PodTarget } from '../../target/target.ts'
import { eventually, type PollResult } from '../../time/eventually.ts'
import { failedAs, kubectl, kubectlJson } from '../../host/kubectl.ts'
import { membersOf, type MemberPod } from '../members.ts'
import { attachmentLabel, isReady, type List, type Pod } from '../objects.ts'
import { equip } from './in-pod.ts'
import { clientLabel, jobManifest, podManifest, type ClientPlan } from './manifest.ts'

/** Every worker that could run the pod has to be avoided. */
export class NoWorkerLeft extends Error {}

/** Its worker may have to pull the image. */
const startsWithin = '180s'
const hopeless = /^(?:ImagePullBackOff|ErrImageNeverPull|InvalidImageName|CreateContainer(?:Config)?Error)$/

/** Resolves with the name of a running client pod that is on none of the avoided workers. */
export async function clientPod(target: PodTarget, signal: AbortSignal, avoided: string[] = []): Promise<string> {
  const access = kubernetesOf(target)
  if (access.attachment === undefined) throw new Error('Haywire has not attached to the pods')
  let own: number | undefined
  const observe = async (): Promise<PollResult<string | Error>> => {
    const all = await clientPods(access, signal)
    const pod = all.find(one =>
      own === undefined ? isUsable(one) && !avoided.includes(one.spec.nodeName ?? '') : numberOf(one) === own,
    )
    if (pod) return progressOf(pod, avoided)
    const waiting = { value: '', satisfied: false, observed: 'its Job has no pod' }
    if (own !== undefined) return waiting
    const number = Math.max(0, ...all.map(numberOf)) + 1
    own = await create(access, { member: await anyMember(target, signal), number, avoided }, signal)
    return own === undefined ? waiting : observe()
  }
  try {
    const { value } = await eventually(
      'the client pod runs',
      () => observe().catch((error: Error) => ({ value: error, satisfied: true, observed: error.message })),
      { within: startsWithin, every: '500ms', signal },
    )
    if (value instanceof Error) throw value
    if (own !== undefined) await equip(access, value, signal)
    return value
  } catch (error) {
    // Other processes would wait for its tools. If this fails too, it ends by itself.
    if (own !== undefined) await deleteClients(access, own).catch(() => undefined)
    throw error
  }
}

/** The newest comes first. */
export async function clientPods(access: KubernetesAccess, signal: AbortSignal): Promise<Pod[]> {
  const { items } = await kubectlJson<List<Pod>>(access, ['get', 'pods', selecting(access)], { signal })
  return items.sort((a, b) => numberOf(b) - numberOf(a))
}

/** Deletes the client with this number, or all. It does not wait for a worker, which may be off. */
export async function deleteClients(access: KubernetesAccess, number?: number): Promise<void> {
  const words = [selecting(access, number), '--wait=false', '--ignore-not-found']
  await kubectl(access, ['delete', 'jobs', ...words]).catch((error: unknown) => {
    if (!failedAs(error, 'forbidden')) throw error
  })
  await kubectl(access, ['delete', 'pods', ...words, '--force'])
}

export function numberOf({ metadata }: Pod): number {
  return Number(metadata.labels?.[clientLabel])
}

/** On a lost worker, a pod stays in the phase Running, and its containers stay ready, but it is not ready itself. */
export function isUsable({ metadata, status }: Pod): boolean {
  const { phase, containerStatuses = [] } = status
  const isLost = !isReady({ status }) && containerStatuses.every(({ ready }) => ready)
  const hasEnded = metadata.deletionTimestamp !== undefined || containerStatuses.some(({ state }) => state?.terminated)
  return !hasEnded && (phase === 'Pending' || (phase === 'Running' && !isLost))
}

function selecting({ attachment }: KubernetesAccess, number?: number): string {
  return `--selector=${attachmentLabel}=${attachment},${clientLabel}${number === undefined ? '' : `=${number}`}`
}

/** Throws if waiting is pointless. */
function progressOf(pod: Pod, avoided: string[]): PollResult<string> {
  const { phase = 'Pending', conditions = [], initContainerStatuses = [], containerStatuses = [] } = pod.status
  const unfinished = initContainerStatuses.filter(({ ready }) => !ready)
  const [state] = [...unfinished, ...containerStatuses].flatMap(
    one => one.state?.terminated ?? one.state?.waiting ?? [],
  )
  const unscheduled = conditions.find(({ reason }) => reason === 'Unschedulable')
  const { reason = phase, message } = state ?? unscheduled ?? {}
  const observed = message ? `${reason}: ${message}` : reason
  if (unscheduled && avoided.length > 0) throw new NoWorkerLeft(observed)
  if (/executable file.* not found/.test(observed))
    throw new Error(`the image ${pod.spec.containers[0]?.image} has no sh. Name one that has in \`kubernetes.image\``)
  if (!isUsable(pod) || hopeless.test(reason)) throw new Error(`${pod.metadata.name} did not start (${observed})`)
  return { value: pod.metadata.name, satisfied: phase === 'Running', observed }
}

async function anyMember(target: PodTarget, signal: AbortSignal): Promise<MemberPod> {
  for (const { name } of target.nodes) {
    const member = await membersOf(target).podOf(name, signal)
    if (member) return member
  }
  throw new Error('no member has a pod whose image it could use')
}

/** Resolves with the pod's number, or with undefined if another process was faster. */
async function create(access: KubernetesAccess, plan: ClientPlan, signal: AbortSignal): Promise<number | undefined> {
  const pod = podManifest(access, plan)
  const submit = (manifest: object, ...options: string[]): Promise<string> =>
    kubectl(access, ['create', '--filename=-', '--validate=false', ...options], {
      input: JSON.stringify(manifest),
      signal,
    })
  try {
    // A Job is accepted even if its pod will be refused.
    await submit(pod, '--dry-run=server')
    await submit(jobManifest(pod)).catch((error: unknown) => {
      if (!failedAs(error, 'forbidden')) throw error
      return submit(pod)
    })
    return plan.number
  } catch (error) {
    if (failedAs(error, 'conflict')) return undefined
    if (!failedAs(error, 'forbidden') || plan.modest) throw error
    return create(access, { ...plan, modest: true }, signal)
  }
}
