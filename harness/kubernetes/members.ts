// Knows each member's current pod. A member keeps its name when its pod is replaced.
import { kubernetesOf, type PodTarget } from '../target/target.ts'
import { aborted, either } from '../time/deadline.ts'
import { KubectlError } from '../host/kubectl.ts'
import { whyUnsafe } from './membership.ts'
import { isReady, type Pod } from './objects.ts'
import { PodWatch, type PodList } from './pod-watch.ts'
import { podNamesOf } from './successors.ts'

/** What the API server reports. If a worker is lost, that stays as it was for about a minute. */
export interface MemberPod {
  name: string
  uid: string
  address: string | undefined
  worker: string | undefined
  container: string
  containerId: string | undefined
  /** the member's container runs */
  running: boolean
  ready: boolean
  restarts: number
  terminating: boolean
  object: Pod
}

export type MemberListener = (node: string, pod: MemberPod | undefined) => void

const watched = new Map<string, Members>()

/** All callers in a process share one watch. */
export function membersOf(target: PodTarget): Members {
  const members = watched.get(keyOf(target)) ?? new Members(target)
  watched.set(keyOf(target), members)
  return members
}

export function stopWatching(attachment: string): void {
  for (const members of watched.values()) if (members.attachment === attachment) members.close()
}

export class Members {
  readonly attachment: string | undefined
  readonly #target: PodTarget
  readonly #watch: PodWatch
  readonly #pods = new Map<string, MemberPod | undefined>()
  readonly #listeners = new Set<MemberListener>()

  constructor(target: PodTarget) {
    this.attachment = target.kubernetes?.attachment
    this.#target = target
    this.#watch = new PodWatch(kubernetesOf(target), list => this.#update(list))
  }

  /** Undefined if the member has no pod now. Rejects with a KubectlError if that is unknown. */
  async podOf(node: string, signal?: AbortSignal): Promise<MemberPod | undefined> {
    using wait = either(signal)
    await Promise.race([aborted(wait.signal), this.#watch.current()])
    const pod = this.#pods.get(node)
    const unsafe = pod && whyUnsafe(pod.object)
    if (unsafe) throw new KubectlError('other', unsafe)
    return pod
  }

  /** Reports each change of a member's pod from now on. */
  onChange(listener: MemberListener): Disposable {
    this.#listeners.add(listener)
    this.#watch.start()
    return { [Symbol.dispose]: () => void this.#listeners.delete(listener) }
  }

  /** Ends the watch for all its users in this process. */
  close(): void {
    this.#watch.stop()
    watched.delete(keyOf(this.#target))
  }

  #update(list: PodList): void {
    const names = podNamesOf(this.#target.nodes, list, this.attachment)
    for (const { name, pod } of this.#target.nodes) {
      if (!pod) continue
      const object = list.pods.get(names.get(name) ?? pod.name)
      if (object === this.#pods.get(name)?.object) continue
      const member = object && memberPod(object, pod.container)
      this.#pods.set(name, member)
      for (const listener of this.#listeners) listener(name, member)
    }
  }
}

export function memberPod(object: Pod, container: string): MemberPod {
  const { metadata, spec, status } = object
  const own = status.containerStatuses?.find(({ name }) => name === container)
  return {
    name: metadata.name,
    uid: metadata.uid,
    address: status.podIP,
    worker: spec.nodeName,
    container,
    containerId: own?.containerID,
    running: own?.state?.running !== undefined,
    ready: isReady(object),
    restarts: own?.restartCount ?? 0,
    terminating: metadata.deletionTimestamp !== undefined,
    object,
  }
}

function keyOf(target: PodTarget): string {
  const { context, namespace, selector, attachment } = kubernetesOf(target)
  return JSON.stringify([context, namespace, selector, attachment, target.nodes.map(({ name }) => name)])
}
