// Turns a login method from a flag or a prompt into the SSH keys of a target file.
import { existsSync, statSync } from 'node:fs'
import { resolve } from 'node:path'
import { AccessError } from '../../../harness/access.ts'
import { hasAnotherPassphrase, needsPassphrase, privateKeyOf } from '../../../harness/access/ssh/private-key.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import type { SecretRef, SshAccess } from '../../../harness/target/target.ts'
import type { Answers } from './answers.ts'
import { fileOf } from '../../../harness/access/secrets.ts'

export type SshCredentials = Pick<SshAccess, 'password' | 'privateKey' | 'passphrase' | 'agent'>

/** Asks until the answer is a login method: people often type the password itself, or mistype the path. */
export async function askHow(user: string, answers: Answers, say: (line: string) => void): Promise<string> {
  for (;;) {
    const question = `Login method for ${user}: password, agent, or the path of a private key`
    const how = await answers.text(question, '--login', 'password')
    const trouble = whyNoLogin(how)
    if (trouble === undefined) return how
    say(trouble)
  }
}

/** `key` names the variable for a typed password. Throws ExitError 2 if `how` is not a usable private key. */
export async function loginOf(
  how: string,
  { user, key, answers }: { user: string; key: string; answers: Answers },
): Promise<SshCredentials> {
  if (how === 'agent') return { agent: true }
  if (how === 'password') return { password: await answers.secret(`Password of ${user}`, key) }
  if (/^(?:env|file):/.test(how)) {
    if (how.startsWith('env:')) answers.variables.add(how.slice(4))
    return { password: how as SecretRef }
  }
  const trouble = whyNoLogin(how)
  if (trouble !== undefined) throw new ExitError(exitCodes.usage, `login method for ${user}: ${trouble}`)
  const privateKey = placeOf(how)
  if (!needsPassphrase(privateKey)) return { privateKey }
  const question = `Passphrase of ${how}`
  let passphrase = await answers.secret(question, `${key}_passphrase`)
  while (answers.asker && hasAnotherPassphrase({ privateKey, passphrase }))
    passphrase = await answers.secret(`Wrong passphrase. ${question}`, `${key}_passphrase`, { anew: true })
  return { privateKey, passphrase }
}

/** Never echoes text that is not a file name, because it may be a password. */
function whyNoLogin(how: string): string | undefined {
  if (how === 'agent' || how === 'password' || /^(?:env|file):/.test(how)) return undefined
  const privateKey = placeOf(how)
  const path = fileOf(privateKey)
  if (!existsSync(path) || statSync(path).isDirectory())
    return 'no such file. To use a password, answer "password"; you then type it at a hidden prompt'
  try {
    if (!needsPassphrase(privateKey)) privateKeyOf('no login', { privateKey })
    return undefined
  } catch (error) {
    if (error instanceof AccessError) return error.message
    throw error
  }
}

function placeOf(path: string): `file:${string}` {
  return `file:${resolve(fileOf(path))}`
}
