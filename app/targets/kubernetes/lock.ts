// Keeps runs on different machines apart: the sidecars of one are the lock that the other sees.
import { listPods } from '../../../harness/kubernetes/pod-watch.ts'
import type { KubernetesAccess } from '../../../harness/target/target.ts'
import { eventually, NotObserved, type PollResult } from '../../../harness/time/eventually.ts'

/** The kubelet needs a few seconds to report that the sidecars of the last run have exited. */
const exitsWithin = '15s'

/** Rejects if a member has a running sidecar of another attachment. */
export async function requireNoOtherRun(access: KubernetesAccess, signal: AbortSignal): Promise<void> {
  let other: string | undefined
  const observe = async (limit: AbortSignal): Promise<PollResult<undefined>> => {
    other = await foreignSidecar(access, limit)
    return { satisfied: other === undefined, observed: other ?? 'none', value: undefined }
  }
  try {
    await eventually('no other run has a sidecar', observe, { within: exitsWithin, every: '1s', signal })
  } catch (cause) {
    if (!(cause instanceof NotObserved) || other === undefined) throw cause
    throw new Error(
      `the pods are in use by another Haywire, whose sidecar ${other} is running. Wait for it, or stop it. ` +
        'If its machine is lost, the sidecars undo their faults and then exit by themselves.',
      { cause },
    )
  }
}

async function foreignSidecar(access: KubernetesAccess, signal: AbortSignal): Promise<string | undefined> {
  for (const [pod, { status }] of (await listPods(access, signal)).pods)
    for (const { name, state } of status.ephemeralContainerStatuses ?? []) {
      const attachment = /^haywire-([\da-f]{8})-/.exec(name)?.[1]
      if (state?.running && attachment !== undefined && attachment !== access.attachment) return `${name} in ${pod}`
    }
  return undefined
}
