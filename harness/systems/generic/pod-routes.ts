// Refuses what cannot reach a pod: the client pod relays only TCP, and the test host must not use a pod's address.
import { clientCommandsOf, runsInClientPod } from './client-command.ts'
import { clientPodFor } from './endpoint-route.ts'
import { eachNode } from './endpoint.ts'
import type { GenericTarget } from './target.ts'
import { addressVariable } from '../../own-commands.ts'

type Wrong = (path: string[], message: string) => void

const onTestHost = "runs on the test host, which cannot reach a pod's address"

export function validatePodRoutes(target: GenericTarget, wrong: Wrong): void {
  if (!target.kubernetes) return
  for (const section of ['doors', 'checks', 'inSync'] as const)
    for (const [name, entry] of Object.entries<object>(target[section] ?? {})) {
      const why = whyUnroutable(entry, target)
      if (why !== undefined) wrong([section, name], why)
    }
  if (runsInClientPod(target)) return
  const inVariables = addressVariable.test(JSON.stringify(target.onThisHost.env ?? {}))
  for (const { path, command } of clientCommandsOf(target))
    if (inVariables || addressVariable.test(command)) wrong(path, `${onTestHost}: remove \`inImage: false\``)
}

/** For an endpoint or a source. Undefined if it can work. */
export function whyUnroutable(
  { page = '', url = page, via, clientCommand = '' }: Partial<Record<'page' | 'url' | 'via' | 'clientCommand', string>>,
  target: GenericTarget,
): string | undefined {
  if (!target.kubernetes) return undefined
  if (addressVariable.test(clientCommand)) return `${onTestHost}: use a \`command\` or a \`url\``
  if (via !== undefined && (eachNode.test(url) || addressVariable.test(url)))
    return 'a pod is reached only from inside the cluster: remove `via`'
  if (/^(?:udp|ping):/.test(url) && clientPodFor({ url, via }, target))
    return 'the client pod relays only TCP: use a `command` for UDP or pings'
  return undefined
}
