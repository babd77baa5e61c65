// Answers sudo's password prompt before a command starts, so that the password is on no command line and never
// reaches the command's own input.
import { randomBytes } from 'node:crypto'
import { AccessError } from '../access.ts'
import type { SecretRef } from '../target.ts'
import { readSecret } from './secrets.ts'
import type { Channel, Transport } from './transport.ts'

const mark = randomBytes(4).toString('hex')
const prompt = `haywire-password-${mark}`
const ready = `haywire-is-root-${mark}`

/** The options of sudo, and the line that the script which it runs must begin with. */
export const askingSudo = { options: `-S -p ${prompt}`, firstLine: `echo ${ready} >&2; read -r _` }

/** For commands that use `askingSudo`. A rejected password is not tried again, as that may lock the account. */
export function answeringSudo(connection: Transport, password: SecretRef): Transport {
  let rejected: AccessError | undefined
  return {
    name: connection.name,
    close: () => connection.close(),
    async channel(command, options) {
      if (rejected) throw rejected
      const text = readSecret(password)
      const channel = await connection.channel(command, options)
      const outcome = await untilRoot(channel, text, options.signal)
      if (outcome === 'root') return channel
      channel.close()
      options.signal.throwIfAborted()
      if (outcome === 'broken') throw new AccessError('broken', `${connection.name}: the connection broke during sudo`)
      const why = outcome === 'rejected' ? `it rejects the password at ${password}` : outcome.said
      const refusal = new AccessError('refused-login', `${connection.name} cannot become root with sudo: ${why}`)
      if (outcome === 'rejected') rejected = refusal
      throw refusal
    },
  }
}

type Outcome = 'root' | 'rejected' | 'broken' | { said: string }

function untilRoot(channel: Channel, password: string, signal: AbortSignal): Promise<Outcome> {
  return new Promise(resolve => {
    let said = ''
    let answered = false
    const settle = (outcome: Outcome): void => {
      channel.off('close', closed).stderr.off('data', read)
      signal.removeEventListener('abort', stop)
      resolve(outcome)
    }
    const read = (more: Buffer): void => {
      said += String(more)
      if (said.includes(`${ready}\n`)) {
        // The script waits for this line, so the caller misses none of its output.
        channel.write('\n')
        return settle('root')
      }
      if (!said.includes(prompt)) return
      if (answered) return settle('rejected')
      said = ''
      answered = true
      channel.write(`${password}\n`)
    }
    const closed = (code?: number | null): void => {
      if (code === undefined) settle('broken')
      else settle(/incorrect password/.test(said) ? 'rejected' : { said: said.trim() || `it exited with ${code}` })
    }
    const stop = (): void => settle('broken')
    // Until sudo has succeeded, stdout has only the login's noise.
    channel.on('error', () => undefined).once('close', closed)
    channel.resume().stderr.on('data', read)
    signal.addEventListener('abort', stop, { once: true })
  })
}
