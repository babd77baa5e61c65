// Reads secrets from the references in a target: `env:NAME` or `file:/path`. A target never contains a secret itself.
import { readFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { z } from 'zod'
import { AccessError } from '../access.ts'
import { decoded } from '../text/saved-text.ts'
import type { SecretRef, Target } from '../target.ts'
import { isDistinctive, passwordsIn, secretVariable } from './secrets-in-text.ts'

/** The schema of a reference in a target file. */
export const secretRef = z.templateLiteral([z.enum(['env:', 'file:']), z.string().min(1)], {
  error: 'must refer to a secret as env:NAME or file:/path; a secret itself does not belong here',
})

/** The secret's value, without the trailing line breaks that editors add to a file. */
export function readSecret(ref: SecretRef): string {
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
    return decoded(readFileSync(fileOf(ref)))[0].replace(/[\r\n]+$/, '')
  } catch (cause) {
    throw new AccessError('missing', `the secret file ${place} cannot be read: ${(cause as Error).message}`, { cause })
  }
}

/** The path in a `file:` reference. `~/` is the home folder. */
export function fileOf(ref: string): string {
  return ref.replace(/^file:/, '').replace(/^~(?=\/)/, homedir)
}

/** The keys that hold secrets, at any depth of a target. */
const secretKeys = new Set(['password', 'sudoPassword', 'privateKey', 'passphrase', 'secret', 'token'])

/** Every readable secret of a target, so that reports can redact them. */
export function secretsOf(target: Target): string[] {
  return [...new Set(refsIn(target))].flatMap(ref => {
    try {
      return [readSecret(ref)]
    } catch {
      // An unreadable secret cannot have leaked into the run.
      return []
    }
  })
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
  return [...textsIn(settings).flatMap(passwordsIn), ...inherited]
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
