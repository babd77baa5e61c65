// Adds Haywire's helpers to the namespace of a target whose members have been found.
import { withSidecars } from '../../../harness/access/kubernetes/start-sidecars.ts'
import { kubernetesOf, type Target } from '../../../harness/target/target.ts'
import { withMemberNames } from '../../../harness/kubernetes/member-names.ts'
import { clientVariables, nodeEnvOf } from '../../../harness/own-commands.ts'
import { withClients } from './clients.ts'
import { requireNoOtherRun } from './lock.ts'
import { withLacksApplied } from './survey.ts'

/** Resolves with the target as the run stores it. */
export async function withPods<T extends Target>(
  found: T,
  attachment: string,
  options: { say: (text: string) => void; signal: AbortSignal },
): Promise<T> {
  const target: T = { ...found, kubernetes: { ...kubernetesOf(found), attachment } }
  // These throw if a Secret cannot be read, before anything is added.
  nodeEnvOf(target)
  clientVariables(target)
  options.say(`attaching to the pods ${target.nodes.map(({ name }) => name).join(', ')}`)
  await requireNoOtherRun(kubernetesOf(target), options.signal)
  const equipped = withLacksApplied(await withSidecars(target, options))
  const why = equipped.kubernetes?.lacks?.sidecar
  if (why !== undefined) options.say(`commands run in the members' own containers, without sidecars: ${why}`)
  // Another run may have started at the same time.
  await requireNoOtherRun(kubernetesOf(target), options.signal)
  return withClients(await withMemberNames(equipped, options), options)
}
