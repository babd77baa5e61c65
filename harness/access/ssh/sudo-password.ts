// Answers sudo's password prompt before a command starts, so that the password is on no command line and never
// reaches the command's own input.
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { AccessError } from '../../access.ts'
import type { SecretRef } from '../../target/target.ts'
import { readSecret } from '../secrets.ts'
import type { Channel, Transport } from '../transport.ts'
import { passwordTrial } from '../password-trial.ts'

const mark = randomBytes(4).toString('hex')
const prompt = `haywire-password-${mark}`
const ready = `haywire-is-root-${mark}`

/** The options of sudo, whose prompt has its process id, and the line that the script which it runs must begin with. */
export const askingSudo = { options: `-S -p $$-${prompt}`, firstLine: `echo ${ready} >&2; read -r _` }

/** For commands that use `askingSudo`. A rejected password is not tried again, as that may lock the account. */
export function answeringSudo(connection: Transport, password: SecretRef): Transport {
  // A connection is named USER@NODE.
  const account = `sudo ${connection.name.replace(/@[^@]*$/, '')}`
  let isKnown = false
  /** Set if a password that was right has been changed. The guardian still has its own try. */
  let changed: { text: string; rejection: string } | undefined
  return {
    name: connection.name,
    close: () => connection.close(),
    async channel(command, options) {
      const text = readSecret(password)
      if (changed?.text === text) throw new AccessError('refused-login', changed.rejection)
      // Connect first, so that a node that is down does not keep the others waiting for their turn.
      if (!isKnown) await run(connection, 'exit', options.signal)
      using trial = await passwordTrial({ account, place: connection.name, password: text }, options.signal)
      if (trial.refusal !== undefined) throw new AccessError('refused-login', trial.refusal)
      const channel = await connection.channel(command, options)
      const { outcome, waiting } = await untilRoot(channel, text, options.signal)
      if (outcome === 'root') {
        isKnown = true
        trial.accepted()
        return channel
      }
      const cannot = `${connection.name} cannot become root with sudo`
      const rejection = `${cannot}: it rejects the password at ${password}`
      if (outcome === 'rejected') trial.rejected(rejection)
      if (outcome === 'rejected' && !trial.isFirst) changed = { text, rejection }
      // PAM counts the end of the input at a prompt as another failure.
      if (waiting) await run(connection, `kill -9 ${waiting}`, options.signal).catch(() => undefined)
      channel.close()
      options.signal.throwIfAborted()
      if (outcome === 'broken') throw new AccessError('broken', `${connection.name}: the connection broke during sudo`)
      throw new AccessError('refused-login', outcome === 'rejected' ? rejection : `${cannot}: ${outcome.said}`)
    },
  }
}

async function run(connection: Transport, command: string, signal: AbortSignal): Promise<void> {
  const channel = await connection.channel(command, { signal })
  channel
    .on('error', () => undefined)
    .resume()
    .end()
    .stderr.resume()
  await once(channel, 'close', { signal }).catch(() => channel.close())
}

type Outcome = 'root' | 'rejected' | 'broken' | { said: string }

/** `waiting` is the process id of a sudo that asks again. */
function untilRoot(
  channel: Channel,
  password: string,
  signal: AbortSignal,
): Promise<{ outcome: Outcome; waiting: string | undefined }> {
  return new Promise(resolve => {
    let said = ''
    let answered = false
    const settle = (outcome: Outcome, waiting?: string): void => {
      channel.off('close', closed).stderr.off('data', read)
      signal.removeEventListener('abort', stop)
      resolve({ outcome, waiting })
    }
    const read = (more: Buffer): void => {
      said += String(more)
      if (said.includes(`${ready}\n`)) {
        // The script waits for this line, so the caller misses none of its output.
        channel.write('\n')
        return settle('root')
      }
      if (!said.includes(prompt)) return
      if (answered) return settle('rejected', new RegExp(`(\\d+)-${prompt}`).exec(said)?.[1])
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
