// Notices that the kubelet killed a member's container at the end of its pod's grace period.
import type { FaultContext } from '../../fault.ts'
import { stateOf } from '../../kubernetes/container-state.ts'
import { membersOf } from '../../kubernetes/members.ts'
import { killedExitCode } from '../../text/no-answer.ts'
import type { PodReference } from './pods.ts'

/** The kubelet gives the same exit code for these reasons. */
const otherReasons = ['ContainerStatusUnknown', 'OOMKilled']

/** Watches until it is disposed. The kubelet reports the exit only just before the pod is gone. */
export function watchForKill({ uid, graceS }: PodReference, { access, stopped }: FaultContext): Disposable {
  return membersOf(access.target).onChange((_node, pod) => {
    const { exitCode, reason = '' } = (pod?.uid === uid && stateOf(pod).terminated) || {}
    if (exitCode === killedExitCode && !otherReasons.includes(reason))
      stopped?.({ of: 'pod', waitedMs: graceS * 1000, killed: 'timeout' })
  })
}
