// Creates the lab's one certificate, its administrator's token, and a kubeconfig with the context `lab`.
import { execFileSync } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { stringify } from 'yaml'

/** `server` is the address of the API server. It also shows the certificate to the kubelets, as their client. */
export function writeCredentials(dir: string, server: string): void {
  const request =
    'req -x509 -newkey rsa:2048 -nodes -days 365 -keyout key -out certificate -subj /O=system:masters/CN=lab ' +
    `-addext subjectAltName=IP:${server},IP:10.96.0.1,DNS:kubernetes.default.svc`
  execFileSync('openssl', request.split(' '), { cwd: dir, stdio: 'pipe' })
  const token = randomBytes(16).toString('hex')
  const authority = readFileSync(join(dir, 'certificate'), 'base64')
  const kubeconfig = {
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name: 'lab', cluster: { server: `https://${server}:6443`, 'certificate-authority-data': authority } }],
    users: [{ name: 'lab', user: { token } }],
    contexts: [{ name: 'lab', context: { cluster: 'lab', user: 'lab' } }],
    'current-context': 'lab',
  }
  writeFileSync(join(dir, 'tokens'), `${token},admin,admin,system:masters\n`, { mode: 0o600 })
  writeFileSync(join(dir, 'kubeconfig'), stringify(kubeconfig), { mode: 0o600 })
}
