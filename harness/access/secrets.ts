// Secrets are kept where the user keeps them; a target only says where: `env:NAME` or `file:/path`.
import { readFileSync } from 'node:fs'
import { z } from 'zod'
import { AccessError } from '../access.ts'
import { decoded } from '../text/saved-text.ts'
import type { SecretRef, Target } from '../target.ts'

/** How a target file refers to one. */
export const secretRef = z.templateLiteral([z.enum(['env:', 'file:']), z.string().min(1)], {
  error: 'must refer to a secret as env:NAME or file:/path; a secret itself does not belong here',
})

/** The secret itself, without the newline that editors put at the end of a file. */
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
    return decoded(readFileSync(place))[0].replace(/\r?\n$/, '')
  } catch (cause) {
    throw new AccessError('missing', `the secret file ${place} cannot be read: ${(cause as Error).message}`, { cause })
  }
}

/** What a target calls a secret, in whatever part of it. */
const secretKeys = new Set(['password', 'privateKey', 'passphrase', 'secret'])

/** Every secret that a target refers to and that can be read, so that reports can keep them out. */
export function secretsOf(target: Target): string[] {
  return [...new Set(refsIn(target))].flatMap(ref => {
    try {
      return [readSecret(ref)]
    } catch {
      // What cannot be read cannot have been written either.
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
