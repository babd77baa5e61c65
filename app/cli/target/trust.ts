// Tests a target, and offers to pin the certificates that it refuses, as SSH does with an unknown host key.
import type { Document } from 'yaml'
import { takeStrangers, type Stranger } from '../../../harness/access/http/trust.ts'
import type { Target } from '../../../harness/target/target.ts'
import { inspectTarget, type InspectOptions, type TargetFinding } from '../../targets/inspect.ts'

export type Confirm = (question: string) => Promise<boolean>

interface Inspected {
  findings: TargetFinding[]
  /** all of `trustedCertificates`, if the user has added any */
  trusted?: string[]
}

/** Tests again after the user has trusted a certificate. Without `confirm`, it says what to add to the file. */
export async function inspectOfferingTrust(
  target: Target,
  options: Required<InspectOptions>,
  confirm: Confirm | undefined,
): Promise<Inspected> {
  // What was refused before, such as an address that the user has since corrected, is not part of this target.
  takeStrangers()
  const findings = await inspectTarget(target, options)
  const strangers = takeStrangers()
  if (strangers.length === 0 || findings.every(({ works }) => works)) return { findings }
  if (!confirm) {
    options.say(describeStrangers(strangers))
    return { findings }
  }
  const added: string[] = []
  for (const { at, subject, fingerprint } of strangers) {
    const shown = `${at} shows an untrusted certificate for ${JSON.stringify(subject)} (SHA-256 ${fingerprint})`
    if (await confirm(`${shown}. Is that the server's certificate?`)) added.push(fingerprint)
  }
  if (added.length === 0) return { findings }
  const trusted = [...(target.trustedCertificates ?? []), ...added]
  return { trusted, ...(await inspectOfferingTrust({ ...target, trustedCertificates: trusted }, options, confirm)) }
}

/** The text of a target file with these fingerprints. */
export function withTrusted(file: Document, trusted: string[]): string {
  file.set('trustedCertificates', trusted)
  return file.toString({ lineWidth: 0 })
}

function describeStrangers(strangers: Stranger[]): string {
  return [
    '\nNothing was sent to servers with these certificates. Verify their SHA-256 fingerprints, then add to the file:',
    'trustedCertificates:',
    ...strangers.map(({ at, subject, fingerprint }) => `  - ${fingerprint} # ${at}, for ${JSON.stringify(subject)}`),
  ].join('\n')
}
