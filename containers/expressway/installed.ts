// The files that tls.sh generates in the twin's folder: the peers' certificates, and what scenarios install on them.
import { join } from 'node:path'
import type { NodeCertificates, ServerCertificate } from '../../harness/systems/expressway/target.ts'
import type { SecretRef } from '../../harness/target/target.ts'
import type { Lab, LabFile } from '../twin.ts'
import { addressesOf, fullName, peersOf } from './peers.ts'

const newerVersion = 'X14.3.0'

/** The arguments for tls.sh. */
export function certified(lab: Lab): string[] {
  const namesOf = (peer: string): string[] => [
    `DNS:${fullName(peer)}`,
    ...Object.values(addressesOf(peer, lab)).map(address => `IP:${address}`),
  ]
  return [newerVersion, ...peersOf(lab).map(peer => `${peer}=${namesOf(peer).join()}`)]
}

export function newerSoftware({ dir }: Lab): { file: string; version: string } {
  return { file: join(dir, 'software.tar.gz'), version: newerVersion }
}

export function installedOn(peer: string): LabFile[] {
  return [
    { path: '/etc/expressway/tls/ca.pem', from: 'ca.crt', mode: 0o644 },
    { path: '/etc/expressway/tls/server.pem', from: `${peer}.crt`, mode: 0o644 },
    { path: '/etc/expressway/tls/server.key', from: `${peer}.key`, mode: 0o600 },
  ]
}

export function certificatesFor(peer: string, { dir }: Lab): NodeCertificates {
  const file = (name: string): SecretRef => `file:${join(dir, name)}`
  const signed = (certificate: string): ServerCertificate => ({
    certificate: file(`${certificate}.crt`),
    privateKey: file(`${peer}.key`),
  })
  return {
    valid: signed(peer),
    otherName: signed(`${peer}-other-name`),
    expired: signed(`${peer}-expired`),
    unknownCa: signed(`${peer}-unknown-ca`),
  }
}
