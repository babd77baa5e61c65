// What the kubelet reports about a member's container.
import type { MemberPod } from './members.ts'
import type { ContainerState } from './objects.ts'

export function stateOf({ object, container }: MemberPod): ContainerState {
  return object.status.containerStatuses?.find(({ name }) => name === container)?.state ?? {}
}

export function isCrashLooping(pod: MemberPod): boolean {
  return stateOf(pod).waiting?.reason === 'CrashLoopBackOff'
}
