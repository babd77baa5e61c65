// Fills in the nodes of a target file that has `kubernetes`, because its other keys are validated against them.
import { KubectlError, kubectlSync } from '../../../harness/host/kubectl.ts'
import type { List, Pod } from '../../../harness/kubernetes/objects.ts'
import { podsPath } from '../../../harness/kubernetes/pod-watch.ts'
import { kubernetesSchema } from '../../../harness/systems/generic/pod-schema.ts'
import { pattern } from '../../../harness/target/keys/fields.ts'
import type { KubernetesAccess } from '../../../harness/target/target.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import { chooseMembers } from './choose-members.ts'

/** Only lists pods. A mistake in `kubernetes` is left to the schema, which knows its line. */
export function withMembers(content: unknown, path: string): unknown {
  const keys = Object(content) as Record<string, unknown>
  if (keys.system !== 'described') return content
  if (keys.nodes !== undefined)
    throw new ExitError(exitCodes.usage, `${path}: leave out \`nodes\`, because \`kubernetes.selector\` chooses them`)
  const access = kubernetesSchema.safeParse(keys.kubernetes).data as KubernetesAccess | undefined
  const recognize = pattern.safeParse(keys.recognize).data
  return { ...keys, nodes: access ? chooseMembers(matchedPods(access), access, recognize) : [] }
}

/** Throws ExitError 2 or 3. */
export function matchedPods(access: KubernetesAccess): Pod[] {
  try {
    return (JSON.parse(kubectlSync(access, ['get', '--raw', podsPath(access)])) as List<Pod>).items
  } catch (cause) {
    if (!(cause instanceof KubectlError)) throw cause
    const code = cause.reason === 'unknown-context' ? exitCodes.usage : exitCodes.unfit
    throw new ExitError(code, `the pods with ${access.selector} cannot be listed: ${cause.message}`, { cause })
  }
}
