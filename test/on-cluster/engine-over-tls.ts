// Offers an engine at a tcp:// address on loopback with mutual TLS, as GitLab's docker:dind service does.
import { once } from 'node:events'
import { copyFileSync, readFileSync } from 'node:fs'
import { connect, type AddressInfo } from 'node:net'
import { join } from 'node:path'
import { createServer } from 'node:tls'
import { $ } from 'zx/core'

/** Writes the certificate into `folder`, and resolves with the docker command's variables. Ends with this process. */
export async function engineOverTls(socket: string, folder: string): Promise<Record<string, string>> {
  const request = 'req -x509 -newkey ed25519 -nodes -subj /CN=engine -addext subjectAltName=IP:127.0.0.1'.split(' ')
  await $({ cwd: folder, quiet: true })`openssl ${request} -keyout key.pem -out cert.pem`
  copyFileSync(join(folder, 'cert.pem'), join(folder, 'ca.pem'))
  const [key, cert] = ['key.pem', 'cert.pem'].map(name => readFileSync(join(folder, name)))
  const server = createServer({ key, cert, ca: cert, requestCert: true, allowHalfOpen: true }, client => {
    const engine = connect({ path: socket, allowHalfOpen: true }).on('error', () => client.destroy())
    client
      .on('error', () => engine.destroy())
      .pipe(engine)
      .pipe(client)
  })
  await once(server.listen(0, '127.0.0.1').unref(), 'listening')
  const { port } = server.address() as AddressInfo
  return { DOCKER_HOST: `tcp://127.0.0.1:${port}`, DOCKER_TLS_VERIFY: '1', DOCKER_CERT_PATH: folder }
}
