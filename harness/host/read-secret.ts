// Reads the secret that a reference names: `env:NAME` or `file:/path`.
import { readFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { AccessError } from '../access.ts'
import type { SecretRef } from '../target/target.ts'
import { decoded } from '../text/saved-text.ts'
import { tapedSecret } from '../tape.ts'

/** The secret's value, without the blank lines that editors add to a file. */
export function readSecret(ref: SecretRef): string {
  return tapedSecret(ref, () => valueOf(ref))
}

function valueOf(ref: SecretRef): string {
  const [, kind, place = ''] = /^(env|file):(.+)$/.exec(ref) ?? []
  if (kind === 'env') {
    const value = process.env[place]
    if (value === undefined)
      throw new AccessError(
        'missing',
        `the environment variable ${place} is not set; the target refers to a secret in it`,
      )
    return value
  }
  if (kind !== 'file')
    throw new AccessError('missing', `${JSON.stringify(ref)} does not refer to a secret; write env:NAME or file:/path`)
  try {
    return decoded(readFileSync(fileOf(ref)))[0].replace(/[\r\n]\s*$/, '')
  } catch (cause) {
    throw new AccessError('missing', `the secret file ${place} cannot be read: ${(cause as Error).message}`, { cause })
  }
}

/** The path in a `file:` reference. `~/` is the home folder. */
export function fileOf(ref: string): string {
  return ref.replace(/^file:/, '').replace(/^~(?=\/)/, homedir)
}
