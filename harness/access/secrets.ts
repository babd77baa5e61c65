// The references to secrets in a target, and all the secrets that its outputs must not contain.
import { fileOf, readSecret } from '../host/read-secret.ts'
import { namesConfidentialKey, withSecretRead } from '../host/kubernetes-secrets.ts'
import type { SecretRef, Target } from '../target/target.ts'
import { isSecretLabel } from '../text/secret-labels.ts'
import { isDistinctive, passwordsIn, secretVariable } from '../text/secrets-in-text.ts'
import { secretRef } from '../target/keys/fields.ts'

export { fileOf, readSecret, secretRef }

/** The keys that hold secrets, at any depth of a target. */
const secretKeys = new Set(['password', 'sudoPassword', 'privateKey', 'passphrase', 'secret', 'token'])

/** Every readable secret of a target, so that reports can redact them. */
export function secretsOf(target: object): string[] {
  const own = [...new Set(refsIn(target))].map(ref => () => readSecret(ref))
  return [...own, ...[target].flat().flatMap(readersInNamespace)].flatMap(read => {
    try {
      return [read()]
    } catch {
      // An unreadable secret cannot have leaked into the run.
      return []
    }
  })
}

/** Removes those secrets from a text, and the `remembered` ones, also as a URL has them. */
export function redactorFor(target: object, remembered: string[] = []): (text: string) => string {
  const encoded = remembered.map(secret => encodeURIComponent(secret.toWellFormed()))
  const secrets = [...secretsOf(target), ...remembered, ...encoded].filter(secret => secret !== '')
  return text => secrets.reduce((rest, secret) => rest.replaceAll(secret, '…'), text)
}

/** They use this shell's kubeconfig: one that a stored run names could start any program. */
function readersInNamespace(target: Pick<Target, 'kubernetes' | 'testPlan'>): (() => string)[] {
  if (!target.kubernetes) return []
  const { context, namespace } = target.kubernetes
  // Only the faults of a test plan have variables. Its other texts may come from someone else's document.
  const { plan } = (target.testPlan ?? {}) as { plan?: { faults?: object } }
  const references = new Set(textsIn({ ...target, testPlan: plan?.faults }).filter(namesConfidentialKey))
  return [...references].map(reference => () => withSecretRead(reference, { context, namespace }))
}

function refsIn(part: unknown): SecretRef[] {
  if (typeof part !== 'object' || part === null) return []
  return Object.entries(part).flatMap(([key, value]) =>
    secretKeys.has(key) && typeof value === 'string' ? [value as SecretRef] : refsIn(value),
  )
}

/** The secrets that no reference names: those written in commands, and those that commands inherit from this process. */
function undeclaredSecretsIn(settings: unknown): string[] {
  const inherited = Object.entries(process.env).flatMap(([name, value = '']) =>
    secretVariable.test(name) && isDistinctive(value) ? value : [],
  )
  return [
    ...passwordsWrittenIn(settings),
    ...typedSecretsIn(settings),
    ...inherited,
    ...(/https?:[^\s"'”’]+/i.exec(process.env.HAYWIRE_WEBHOOK ?? '') ?? []),
  ]
}

/** The passwords that are written in commands, or in a variable that a command uses as a password. */
export function passwordsWrittenIn(settings: unknown): string[] {
  const texts = textsIn(settings)
  const inVariables = variablesIn(settings).flatMap(([name, value]) => {
    const use = new RegExp(String.raw`\$(?:${RegExp.escape(name)}\b|\{${RegExp.escape(name)}\})`, 'g')
    return texts
      .filter(text => text.search(use) >= 0)
      .flatMap(command => passwordsIn(command.replaceAll(use, () => value)))
      .flatMap(found => (value.includes(found) ? found : found.replace(/["']$/, '').endsWith(value) ? value : []))
  })
  return [...texts.flatMap(passwordsIn), ...inVariables]
}

/** The entries of every `env` that have a value, and not a reference. */
function variablesIn(part: unknown): [name: string, value: string][] {
  if (typeof part !== 'object' || part === null) return []
  const own = Object.entries((part as { env?: object }).env ?? {}).filter(
    (entry): entry is [string, string] => typeof entry[1] === 'string' && !/^(?:$|env:|file:|secret:)/.test(entry[1]),
  )
  return [...own, ...Object.values(part).flatMap(variablesIn)]
}

/** What is typed in plain text into a field, or at a question, whose label is that of a secret. */
function typedSecretsIn(part: unknown): string[] {
  if (typeof part !== 'object' || part === null) return []
  const { fill, with: typed, answers } = part as { fill?: unknown; with?: unknown; answers?: object }
  const own = [[fill, typed], ...Object.entries(answers ?? {})].flatMap(([label, text]: unknown[]) =>
    isSecretLabel(String(label)) && typeof text === 'string' && isDistinctive(text) && !text.includes('$HAYWIRE_')
      ? text
      : [],
  )
  return [...own, ...Object.values(part).flatMap(typedSecretsIn)]
}

/** Every string in a value, at any depth. */
export function textsIn(part: unknown): string[] {
  if (typeof part === 'string') return [part]
  return typeof part === 'object' && part !== null ? Object.values(part).flatMap(textsIn) : []
}

/** All that must be redacted from what is shared about a target. */
export function allSecretsOf(target: Target): string[] {
  return [...secretsOf(target), ...undeclaredSecretsIn(target)]
}
