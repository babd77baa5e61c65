// Cordons a worker and marks it with the lease in one request, so that a heal lifts only Haywire's own cordon.
import type { FaultContext } from '../../fault.ts'
import { failedAs, kubectl } from '../../host/kubectl.ts'
import { findWorker, type Worker } from '../../kubernetes/workers.ts'
import { kubernetesOf } from '../../target/target.ts'
import { untilAllowed } from './pods.ts'

/** The annotation whose value is the lease's id. */
export const cordonMark = 'io.haywire.cordon'

/** In a merge patch, null removes a field. */
type Change = { annotations: Record<string, string | null>; spec?: { unschedulable: true | null } }

export function requireSchedulable({ metadata, spec }: Worker): void {
  if (spec.unschedulable) throw new Error(`the worker ${metadata.name} is already cordoned`)
}

export function cordon(worker: string, context: FaultContext): Promise<void> {
  return change(worker, context, found => {
    requireSchedulable(found)
    return { annotations: { [cordonMark]: context.lease }, spec: { unschedulable: true } }
  })
}

export async function uncordon(worker: string, context: FaultContext): Promise<void> {
  // The kubectl of a killed run may still send its cordon. Any change of the worker makes that request a conflict.
  if (context.unproven === 'interrupted')
    for (const value of [context.lease, null])
      await change(worker, context, () => ({ annotations: { [`${cordonMark}-cancelled`]: value } }))
  await change(worker, context, found =>
    isMarked(found, context) ? { annotations: { [cordonMark]: null }, spec: { unschedulable: null } } : undefined,
  )
}

/** Whether this lease's cordon is in force. */
export async function isCordoned(worker: string, context: FaultContext): Promise<boolean> {
  const found = await findWorker(context.access.target, worker, context.signal)
  return found?.spec.unschedulable === true && isMarked(found, context)
}

function isMarked({ metadata }: Worker, { lease }: FaultContext): boolean {
  return metadata.annotations?.[cordonMark] === lease
}

/** Applies the change only to the version of the worker that `decide` has seen. */
function change(worker: string, context: FaultContext, decide: (found: Worker) => Change | undefined): Promise<void> {
  const { access, signal } = context
  const request = async (): Promise<string | undefined> => {
    try {
      const found = await findWorker(access.target, worker, signal)
      const { annotations, spec } = (found && decide(found)) ?? {}
      if (!found || !annotations) return undefined
      const patch = JSON.stringify({ metadata: { resourceVersion: found.metadata.resourceVersion, annotations }, spec })
      const words = ['patch', `node/${worker}`, '--type=merge', `--patch=${patch}`]
      await kubectl(kubernetesOf(access.target), words, { signal })
      return undefined
    } catch (error) {
      if (!failedAs(error, 'conflict', 'unreachable')) throw error
      return error.message
    }
  }
  return untilAllowed(request, { within: '60s', signal })
}
