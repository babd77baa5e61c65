// Logs in with OpenSSH's client as a control master, so that everything the user's `ssh` can do applies.
import type { Socket } from 'node:net'
import { join } from 'node:path'
import { AccessError } from '../../../access.ts'
import type { Turn } from '../../password-trial.ts'
import { startClient, type OpenSshLogin } from './client.ts'
import { loginFailure } from './login-failure.ts'
import { Mux } from './mux.ts'

/** The timeout for the logins to all hosts on the way. */
const loginLimitMs = 15_000

/** `ssh` runs its LocalCommand once it has logged in and listens on the control socket. */
const ready = 'haywire-logged-in'

/** Rejects with an AccessError, or with the reason of `signal`. Closing the result ends the client. */
export async function logIn(name: string, to: OpenSshLogin, signal?: AbortSignal, turn?: Turn): Promise<Mux> {
  signal?.throwIfAborted()
  let socketPath = ''
  const client = startClient(to, folder => {
    socketPath = join(folder, 'socket')
    const options = ['ControlMaster=yes', 'PermitLocalCommand=yes', `LocalCommand=echo ${ready}`]
    return ['-N', '-S', socketPath, ...options.flatMap(option => ['-o', option])]
  })
  const { process: ssh } = client
  const { promise: loggedIn, resolve, reject } = Promise.withResolvers<void>()
  const stop = (): void => reject(signal?.reason)
  const limit = setTimeout(() => {
    const said = client.said().trim()
    reject(
      new AccessError(
        'timeout',
        `${name}: the SSH login did not finish within ${loginLimitMs} ms${said && `: ${said}`}`,
      ),
    )
  }, loginLimitMs)
  signal?.addEventListener('abort', stop, { once: true })
  ssh.stdout.setEncoding('utf8').on('data', (text: string) => text.includes(ready) && resolve())
  client.askedForPassword.then(turn).then(client.sendPassword).catch(reject)
  ssh.once('close', () => reject(loginFailure(name, to, client.said())))
  try {
    await loggedIn
    const mux = await Mux.at(socketPath).catch((cause: Error) => {
      throw new AccessError('broken', `${name}: ${cause.message}`, { cause })
    })
    client.removeFolder()
    // From here on, only the control socket keeps this process alive.
    for (const handle of [ssh, ...([ssh.stdin, ssh.stdout, ssh.stderr] as Socket[])]) handle.unref()
    void mux.closed.then(client.stop)
    return mux
  } catch (error) {
    client.stop()
    throw error
  } finally {
    clearTimeout(limit)
    signal?.removeEventListener('abort', stop)
  }
}
