// Removes the secrets from a preview, and spells out the characters that could hide a command from its reader.
import { allSecretsOf, textsIn } from '../../../harness/access/secrets.ts'
import type { Target } from '../../../harness/target/target.ts'
import { passwordsIn, withoutSecrets } from '../../../harness/text/secrets-in-text.ts'
import { redactor } from '../../../reports/redact.ts'

/** Programs rely on their values, even if a password happens to be the same word. */
const idKeys = new Set(['does', 'id', 'case', 'scenario', 'checks', 'until', 'key'])
const commandKeys = new Set(['command', 'commands', 'proof', 'undo', 'description'])

export function safeToShare<T>(target: Target, preview: T): T {
  const redact = redactor([...allSecretsOf(target), ...[...new Set(textsIn(preview))].flatMap(passwordsIn)])
  const cleaned = (key: string, value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(one => cleaned(key, one))
    if (typeof value !== 'string' || idKeys.has(key)) return value
    const text = commandKeys.has(key) ? withoutSecrets(redact(value)) : redact(value)
    return text
      .replace(/\n+$/, '')
      .replaceAll(/[^\P{Cc}\n\t]|\p{Bidi_Control}/gu, one => `\\u{${one.charCodeAt(0).toString(16)}}`)
  }
  // The items of a list were cleaned under the list's key.
  return JSON.parse(JSON.stringify(preview, (key, value) => (/^\d+$/.test(key) ? value : cleaned(key, value)))) as T
}
