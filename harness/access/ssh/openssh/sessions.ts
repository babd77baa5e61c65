// Runs commands on a host that OpenSSH's client has logged in to.
import type { Turn } from '../../password-trial.ts'
import { terminal, type Login, type Opened } from '../session.ts'
import type { OpenSshLogin } from './client.ts'
import { logIn } from './master.ts'
import type { Mux } from './mux.ts'

export async function openSshLogin(name: string, to: OpenSshLogin, signal: AbortSignal, turn?: Turn): Promise<Login> {
  const mux = await logIn(name, to, signal, turn)
  return { start: (command, pty) => start(mux, command, pty), close: () => mux.close(), closed: mux.closed }
}

async function start(mux: Mux, command: string | undefined, pty: boolean): Promise<Opened> {
  const channel = mux.open('session')
  const opening = await channel.opening
  if (opening === 'lost') return { error: new Error('the connection was closed'), nobodyThere: true }
  if (opening !== 'open')
    return { error: Object.assign(new Error(opening.said), { reason: opening.refusal }), nobodyThere: false }
  const { term, cols, rows } = terminal
  const noModes = Buffer.from([0])
  const refused = (what: string): Opened => {
    channel.close()
    return { error: new Error(`the node gave no ${what}`), nobodyThere: false }
  }
  if ((pty || command === undefined) && !(await channel.request('pty-req', term, cols, rows, 0, 0, noModes)))
    return refused('terminal')
  const started = await (command === undefined ? channel.request('shell') : channel.request('exec', command))
  return started ? { channel } : refused('shell')
}
