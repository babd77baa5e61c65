// Refuses what cannot reach a pod: the client pod relays only TCP, and the test host must not use a pod's address.
import { clientCommandsOf, runsInClientPod } from './client-command.ts'
import { whyUnroutable, onTestHost } from '../../probes/endpoint-route.ts'
import type { GenericTarget } from './target.ts'
import { addressVariable } from '../../own-commands.ts'
import { namesSecret } from '../../host/kubernetes-secrets.ts'
import { secretVariable } from '../../text/secrets-in-text.ts'

type Wrong = (path: string[], message: string) => void

export function validatePodRoutes(target: GenericTarget, wrong: Wrong): void {
  if (!target.kubernetes) return refuseSecrets(target, wrong)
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

/** Without a namespace, the reference itself would be sent as the password. */
function refuseSecrets(target: GenericTarget, wrong: Wrong): void {
  for (const section of ['onNodes', 'onThisHost'] as const)
    for (const [name, value] of Object.entries(target[section]?.env ?? {}))
      if (secretVariable.test(name) && typeof value === 'string' && namesSecret(value))
        wrong(
          [section, 'env', name],
          'names a Kubernetes Secret, but the nodes are no pods: use env:NAME or file:/path',
        )
}
