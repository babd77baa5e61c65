// Finds, removes and awaits pods. Each request names the pod's uid, so it never hits a replacement.
import type { FaultContext, Proof } from '../../fault.ts'
import { isCrashLooping, stateOf } from '../../kubernetes/container-state.ts'
import { failedAs, kubectl, kubectlJson } from '../../host/kubectl.ts'
import { membersOf, type MemberPod } from '../../kubernetes/members.ts'
import { gracePeriodOf, type List, type Pod } from '../../kubernetes/objects.ts'
import { kubernetesOf, type Target } from '../../target/target.ts'
import type { Duration } from '../../time/duration.ts'
import { eventually, NotObserved, type PollResult } from '../../time/eventually.ts'
import { proofOf } from '../on-node.ts'
import { longestGraceS } from './stop-hooks.ts'

export type OnCluster = Pick<FaultContext, 'access' | 'signal'>

/** A pod as the journal stores it. */
export interface PodReference {
  namespace: string
  name: string
  uid: string
  graceS: number
}

/** After the grace period, the kubelet still has to release the pod's network and volumes. */
const cleanupS = 60
/** A heal waits this long for a new container: enough to pull an image and attach a volume. */
export const returnMs = 120_000

/** Rejects unless the member's container runs. */
export async function runningPod(node: string, { access, signal }: OnCluster): Promise<MemberPod> {
  const pod = await membersOf(access.target).podOf(node, signal)
  if (!pod?.running || pod.terminating) throw new Error(sayState(node, pod))
  return pod
}

export function referenceTo(pod: Pod, target: Target): PodReference {
  const { namespace = kubernetesOf(target).namespace, name, uid } = pod.metadata
  return { namespace, name, uid, graceS: Math.min(gracePeriodOf(pod), longestGraceS) }
}

/** It keeps the grace period. A forced deletion would start the replacement while this pod still uses its volume. */
export async function requestDeletion(pod: PodReference, { access, signal }: OnCluster): Promise<void> {
  const input = JSON.stringify({ apiVersion: 'v1', kind: 'DeleteOptions', preconditions: { uid: pod.uid } })
  await kubectl(kubernetesOf(access.target), ['delete', '--raw', pathOf(pod), '--filename=-'], { input, signal })
}

/** Resolves with the reason if a PodDisruptionBudget refuses. */
export async function requestEviction(
  pod: PodReference,
  { access, signal }: OnCluster,
  { dryRun = false }: { dryRun?: boolean } = {},
): Promise<string | undefined> {
  const { namespace, name, uid } = pod
  const deleteOptions = { preconditions: { uid }, ...(dryRun && { dryRun: ['All'] }) }
  const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { namespace, name }, deleteOptions }
  const words = ['create', '--raw', `${pathOf(pod)}/eviction${dryRun ? '?dryRun=All' : ''}`, '--filename=-']
  try {
    await kubectl(kubernetesOf(access.target), words, { input: JSON.stringify(eviction), signal })
    return undefined
  } catch (error) {
    if (!failedAs(error, 'too-many-requests')) throw error
    return error.message.includes('disruption budget')
      ? `a PodDisruptionBudget forbids evicting ${name} (see \`kubectl get pdb --namespace=${namespace}\`)`
      : error.message
  }
}

/** Repeats a request while it resolves with a refusal, as `kubectl drain` does. Rejects with the last refusal. */
export async function untilAllowed(
  request: () => Promise<string | undefined>,
  { within, signal }: { within: Duration; signal: AbortSignal },
): Promise<void> {
  let failure: unknown
  const observe = async (): Promise<PollResult<undefined>> => {
    const answer = await request().catch((error: Error) => error)
    failure = typeof answer === 'string' ? new Error(`for ${within}, ${answer}`) : answer
    return { value: undefined, satisfied: typeof answer !== 'string', observed: 'refused' }
  }
  await proofOf(eventually('the request is allowed', observe, { within, every: '2s', signal }))
  if (failure instanceof Error) throw failure
}

/** A pod serves while it terminates. The kubelet removes it only after its containers have exited. */
export function proveGone(pods: PodReference[], { access, signal }: OnCluster): Promise<Proof> {
  const left = [...pods]
  const observe = async (until: AbortSignal): Promise<PollResult<undefined>> => {
    while (left[0] && !(await exists(left[0], { access, signal: until }))) left.shift()
    const observed = left[0]
      ? `the pod ${left[0].name} still exists`
      : `terminated and gone: ${pods.map(({ name, uid }) => `pod ${name} (uid ${uid})`).join(', ')}`
    return { value: undefined, satisfied: left.length === 0, observed }
  }
  const withinS = Math.max(...pods.map(({ graceS }) => graceS)) + cleanupS
  return proofOf(eventually('each pod has terminated', observe, { within: `${withinS}s`, every: '500ms', signal }))
}

/**
 * Waits until Haywire can observe the member again, and says what became of it. A pod that does not return is for the
 * checks to judge: Haywire has nothing left to undo.
 */
export async function awaitReturn(node: string, { access, signal, mayBeLate }: FaultContext): Promise<string> {
  if (mayBeLate) return `its controller brings ${node} back`
  let state = `the state of ${node} is unknown`
  const observe = async (until: AbortSignal): Promise<PollResult<undefined>> => {
    const pod = await membersOf(access.target).podOf(node, until)
    state = sayState(node, pod)
    const final = pod !== undefined && isCrashLooping(pod)
    const runs = !final && pod?.running === true && !pod.terminating
    const satisfied = runs && (await access.knock(node, { withinMs: 5000, signal: until })) === 'accepts'
    return { value: undefined, satisfied, final, observed: state }
  }
  await eventually(`${node} runs`, observe, { within: `${returnMs}ms`, every: '200ms', signal }).catch(
    (error: unknown) => {
      if (!(error instanceof NotObserved)) throw error
    },
  )
  return state
}

/** For `--plan`: the hook that the member's pod runs. */
export function plannedHook(node: string, { nodes }: Target): string[] {
  const stopHookS = nodes.find(({ name }) => name === node)?.pod?.stopHookS
  return stopHookS === undefined ? [] : [`this runs its preStop hook, for up to ${stopHookS}s`]
}

/** Throws if `prepare` has not filled in the parameter. */
export function prepared<Value>(value: Value | undefined): Value {
  if (value === undefined) throw new Error('the fault was not prepared')
  return value
}

function pathOf({ namespace, name }: PodReference): string {
  return `/api/v1/namespaces/${namespace}/pods/${name}`
}

export async function exists({ namespace, name, uid }: PodReference, { access, signal }: OnCluster): Promise<boolean> {
  // In other namespaces, Haywire may only list pods.
  const path = `/api/v1/namespaces/${namespace}/pods?fieldSelector=metadata.name=${name}`
  const { items } = await kubectlJson<List<Pod>>(kubernetesOf(access.target), ['get', '--raw', path], { signal })
  return items.some(({ metadata }) => metadata.uid === uid)
}

function sayState(node: string, pod: MemberPod | undefined): string {
  if (!pod) return `${node} has no pod`
  if (pod.terminating) return `the pod ${pod.name} is terminating`
  if (pod.running) return `the pod ${pod.name} runs on ${pod.worker}`
  const reason = stateOf(pod).waiting?.reason ?? (pod.containerId ? 'exited' : 'Pending')
  return `the pod ${pod.name} does not run (${reason})`
}
