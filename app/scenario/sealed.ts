// Keeps the secrets that a product shows out of the history.
import { createHmac, randomBytes } from 'node:crypto'
import { secretLabel } from '../../harness/text/secret-labels.ts'

/** Replaces secrets by digests, which can be compared but not read. */
export function sealed(facts: Record<string, string>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(facts).map(([name, value]) => [
      name,
      secret.test(name) && value !== ''
        ? seal(value)
        : value.replaceAll(secretField, (_, field: string, said: string) => `${field}: ${seal(said)}`),
    ]),
  )
}

const key = randomBytes(32)

function seal(value: string): string {
  return `secret ${createHmac('sha256', key).update(value).digest('hex').slice(0, 8)}`
}

const secret = new RegExp(secretLabel, 'i')
/** In an entry of a list: `Name: B, Authentication Password: …, Port: 5061` */
const secretField = new RegExp(String.raw`([^,:\n]*${secretLabel}[^,:\n]*): (.+?)(?=, [^,:\n]+: |$)`, 'gim')
