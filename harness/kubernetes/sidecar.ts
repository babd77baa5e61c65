// Adds sidecars to pods and tells them to exit. Kubernetes lists an ephemeral container as long as its pod exists.
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { kubernetesOf, type KubernetesAccess, type PodTarget } from '../target/target.ts'
import { aborted, either } from '../time/deadline.ts'
import { kubectl } from '../host/kubectl.ts'
import { membersOf, type MemberPod } from './members.ts'
import type { ContainerState, Pod } from './objects.ts'
import { listPods } from './pod-watch.ts'
import { dismissedFile, sidecarSpec, type SidecarRole } from './sidecar-spec.ts'
import { execWords } from './tools.ts'

/** Each attempt stays in the pod's spec, so a sidecar that keeps failing is not added again and again. */
const mostFailures = 3
/** A pod on a lost worker never answers. */
const dismissLimitMs = 10_000

/** Resolves with the name of a running sidecar in that pod, which it adds if there is none. */
export async function ensureSidecar(
  target: PodTarget,
  pod: MemberPod,
  role: SidecarRole,
  signal: AbortSignal,
): Promise<string> {
  const access = kubernetesOf(target)
  const name = sidecarName(access, pod, role)
  const started = Promise.withResolvers<string | undefined>()
  const look = ({ object }: MemberPod): void => {
    const state = sidecarState(object, name)
    if (state.running || failureIn(state)) started.resolve(failureIn(state))
  }
  using _changes = membersOf(target).onChange((_, changed) => changed?.uid === pod.uid && look(changed))
  look(pod)
  if (!pod.object.spec.ephemeralContainers?.some(each => each.name === name)) {
    if (pod.terminating) throw new Error('its pod is terminating')
    await addSidecar(access, pod, sidecarSpec(pod, { name, role, image: access.image }), signal)
  }
  using wait = either(signal)
  const failure = await Promise.race([started.promise, aborted(wait.signal)])
  if (failure)
    throw new Error(`${name} did not start (${failure}). \`kubernetes.image\` can name another image that has sh`)
  return name
}

/** The current or next sidecar. The name follows from the pod, so processes that race add the same one. */
export function sidecarName(access: KubernetesAccess, pod: MemberPod, role: SidecarRole): string {
  const family = `${prefixOf(access)}${role === 'member' ? pod.containerId?.slice(-6) : role}`
  for (let number = 1, failures = 0; ; number += 1) {
    const state = sidecarState(pod.object, `${family}-${number}`)
    if (!state.terminated) return `${family}-${number}`
    // These come from outside: a dismissal, a kill, and a worker's restart.
    if (![0, 137, 255].includes(state.terminated.exitCode) || state.terminated.reason === 'OOMKilled') failures += 1
    if (failures === mostFailures) throw new Error(`it has failed ${failures} times: ${failureIn(state)}`)
  }
}

export function sidecarState({ status }: Pod, name: string): ContainerState {
  return status.ephemeralContainerStatuses?.find(each => each.name === name)?.state ?? {}
}

/** Why a container has ended or cannot start. */
export function failureIn({ terminated, waiting }: ContainerState): string | undefined {
  if (terminated) return terminated.message?.trim().split('\n').at(-1) || (terminated.reason ?? 'it has exited')
  return /Err|BackOff|Invalid/.test(waiting?.reason ?? '') ? (waiting?.message ?? waiting?.reason) : undefined
}

/** Tells this attachment's sidecars to exit. One that cannot be reached exits by itself later. */
export async function dismissSidecars(access: KubernetesAccess, signal?: AbortSignal): Promise<void> {
  const { pods } = await listPods(access, signal)
  const sidecars = [...pods.values()].flatMap(pod =>
    (pod.spec.ephemeralContainers ?? [])
      .filter(({ name }) => name.startsWith(prefixOf(access)) && !sidecarState(pod, name).terminated)
      .map(({ name }) => ({ pod: pod.metadata.name, container: name })),
  )
  const words = ['/bin/sh', '-c', `: > ${dismissedFile}`]
  const options = { signal, timeoutMs: dismissLimitMs }
  await Promise.allSettled(sidecars.map(sidecar => kubectl(access, execWords(sidecar, words), options)))
}

function prefixOf({ attachment }: KubernetesAccess): string {
  if (attachment === undefined) throw new Error('Haywire has not attached to the pods')
  return `haywire-${attachment}-`
}

/** The member's variables may be passwords, so the patch is in a private file. kubectl cannot read it from stdin. */
async function addSidecar(access: KubernetesAccess, pod: MemberPod, spec: object, signal: AbortSignal): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), 'haywire-patch-'))
  const file = join(folder, 'patch.json')
  try {
    await writeFile(file, JSON.stringify({ metadata: { uid: pod.uid }, spec: { ephemeralContainers: [spec] } }))
    const words = ['patch', `pod/${pod.name}`, '--subresource=ephemeralcontainers', `--patch-file=${file}`]
    await kubectl(access, words, { signal })
  } finally {
    await rm(folder, { recursive: true })
  }
}
