// Reads the Secrets that variables name as `secret:NAME/KEY`. Their values stay in this process's memory.
import { AccessError } from '../access.ts'
import { ownKubeconfig } from './kubeconfig.ts'
import { failedAs, kubectlSync, type KubectlAccess } from './kubectl.ts'
import { isReplaying } from '../tape.ts'

const reference = /^secret:([a-z\d][a-z\d.-]*)\/([\w.-]+)$/
/** Operators keep these beside the password. Redacting a word such as `app` would make reports unreadable. */
const publicKey = /\/(?:user|username|dbname|database|host|port)$/

const secrets = new Map<string, Record<string, string>>()

/** The value that the text refers to, or else the text. Throws an AccessError if the Secret cannot be read. */
export function withSecretRead(text: string, access: KubectlAccess | undefined): string {
  const [, name, key] = reference.exec(text) ?? []
  if (!access || !name || !key || isReplaying()) return text
  const data = dataOf(name, access)
  const encoded = data[key]
  if (typeof encoded === 'string') return Buffer.from(encoded, 'base64').toString()
  throw new AccessError('missing', `the Secret ${name} has no key ${key}. It has: ${Object.keys(data).join(', ')}`)
}

export function namesSecret(text: string): boolean {
  return reference.test(text)
}

export function namesConfidentialKey(text: string): boolean {
  return namesSecret(text) && !publicKey.test(text)
}

function dataOf(name: string, access: KubectlAccess): Record<string, string> {
  const place = JSON.stringify([access.kubeconfig ?? ownKubeconfig(), access.context, access.namespace, name])
  const known = secrets.get(place)
  if (known) return known
  try {
    const json = kubectlSync(access, ['get', '--raw', `/api/v1/namespaces/${access.namespace}/secrets/${name}`])
    const { data = {} } = JSON.parse(json) as { data?: Record<string, string> }
    secrets.set(place, data)
    return data
  } catch (cause) {
    if (!failedAs(cause, 'forbidden', 'not-found')) throw cause
    throw new AccessError('missing', `the Secret ${name} cannot be read: ${cause.message}`, { cause })
  }
}
