// Refuses labels by which the client pod would pass for a member, or get the connections of a Service.
import { selects } from '../../../harness/kubernetes/clients/services.ts'
import type { Service } from '../../../harness/kubernetes/objects.ts'
import type { KubernetesAccess } from '../../../harness/target/target.ts'
import { ExitError, exitCodes } from '../../exit.ts'

/** Throws ExitError 2. `services` is undefined if they are unknown. */
export function requireHarmlessLabels(
  { clientPod = {}, selector }: KubernetesAccess,
  services: Service[] | undefined,
): void {
  if (!clientPod.labels) return
  const refusal = (why: string): ExitError => new ExitError(exitCodes.usage, `\`kubernetes.clientPod.labels\` ${why}`)
  if (!services) throw refusal('needs the right to list Services and EndpointSlices, to see that none selects them')
  const service = services.find(one => selects(one, clientPod))
  if (service) throw refusal(`would make the Service ${service.metadata.name} send connections to the client pod`)
  const terms = selector
    .matchAll(/([\w./-]+)\s*==?\s*([\w.-]*)/g)
    .map(([, key = '', value = '']) => [key, value] as const)
  if (selects({ spec: { selector: Object.fromEntries(terms) } }, clientPod))
    throw refusal(`would make the client pod pass for a member, because they match ${selector}`)
}
