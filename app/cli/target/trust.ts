// Asks whether to trust the unknown CA of a web UI, and saves its certificate next to the target file.
import { writeFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { strangeIssuerOf, type Issuer } from '../../../harness/access/http/certificate.ts'
import type { System } from '../../../harness/systems/contract/system.ts'
import type { Target } from '../../../harness/target/target.ts'
import type { Answers } from './answers.ts'

/** `path` is that of the target file, without its extension. */
export async function trustPages(
  { setup: { certificates } }: System,
  answers: Answers,
  path: string,
  say: (line: string) => void,
): Promise<void> {
  if (!certificates || answers.get(certificates.key) !== undefined) return
  const issuers = new Map<string, Issuer>()
  for (const url of certificates.urls(answers.content as unknown as Target)) {
    const issuer = await strangeIssuerOf(url).catch((error: Error) => {
      say(error.message)
      return undefined
    })
    if (!issuer || issuers.has(issuer.fingerprint)) continue
    const who =
      `${url} has a certificate from ${issuer.name}, which this machine does not trust ` +
      `(SHA-256 ${issuer.fingerprint})`
    if (!answers.asker) answers.missing.push(`--set ${certificates.key}=file:/path/of/its/certificate; ${who}`)
    else if (await answers.asker.confirm(`${who}. Trust it?`)) issuers.set(issuer.fingerprint, issuer)
  }
  if (issuers.size === 0) return
  const file = resolve(`${path}-ca.pem`)
  writeFileSync(file, [...issuers.values()].map(({ pem }) => pem).join(''))
  answers.set(certificates.key, `file:${file}`)
}
