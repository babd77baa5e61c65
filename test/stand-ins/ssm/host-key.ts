// The SSH host key of a machine, made at its first start.
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import ssh2 from 'ssh2'
import { onDisk } from './disk.ts'

const keyFile = onDisk('/etc/ssm/host_key')

export function hostKey(): string {
  if (!existsSync(keyFile)) {
    const key = ssh2.utils.generateKeyPairSync('ecdsa', { bits: 256 })
    writeFileSync(keyFile, key.private, { mode: 0o600 })
    writeFileSync(`${keyFile}.pub`, `${key.public}\n`)
  }
  return readFileSync(keyFile, 'utf8')
}
