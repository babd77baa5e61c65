// Refuses what cannot reach a pod: the client pod relays only TCP, and the test host must not use a pod's address.
import { clientCommandsOf, runsInClientPod } from './client-command.ts'
import { whyUnroutable, onTestHost } from '../../probes/endpoint-route.ts'
import type { GenericTarget } from './target.ts'
import { addressVariable } from '../../own-commands.ts'

type Wrong = (path: string[], message: string) => void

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
