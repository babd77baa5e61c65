// Fetches an SSH server's host key, so that the user can verify it before trusting it.
import { createHash } from 'node:crypto'
import ssh2 from 'ssh2'
import { AccessError } from '../../access.ts'

/** The timeout for the SSH handshake. */
const limitMs = 10_000

/** The key in known_hosts format. Does not log in. Rejects with an AccessError if the server presents no key. */
export function shownHostKey({ host, port }: { host: string; port: number }): Promise<string> {
  return new Promise((resolve, reject) => {
    const client = new ssh2.Client()
    client.on('error', cause => {
      client.destroy()
      reject(new AccessError('unreachable', `${host}:${port} shows no SSH host key: ${cause.message}`, { cause }))
    })
    client.connect({
      host,
      port,
      username: 'nobody',
      readyTimeout: limitMs,
      hostVerifier: (key: Buffer) => {
        resolve(`${key.toString('latin1', 4, 4 + key.readUInt32BE(0))} ${key.toString('base64')}`)
        return false
      },
    })
  })
}

/** The fingerprint as `ssh` and `ssh-keygen -l` print it. */
export function fingerprintOf(hostKey: string): string {
  const [type = '', key = ''] = hostKey.split(/\s+/)
  const digest = createHash('sha256').update(Buffer.from(key, 'base64')).digest('base64')
  return `${type} SHA256:${digest.replace(/=+$/, '')}`
}
