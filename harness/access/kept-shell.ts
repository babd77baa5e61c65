// A persistent root shell, which runs one command after another in the same session.
import { randomBytes } from 'node:crypto'
import { AccessError, quote, type CommandResult, type CommandOptions } from '../access.ts'
import { short } from './ssh/connection.ts'
import type { Channel, Transport } from './transport.ts'
import { endOfLoginNoise, expiredPassword } from './ssh/login-output.ts'
import { exporting } from '../user-environment.ts'

// A login without a profile lacks the sbin folders, and RHEL's sudo drops /usr/local/bin.
// LC_ALL keeps messages in English.
export const rootEnvironment =
  'PATH="$PATH:/usr/local/sbin:/usr/sbin:/sbin:/usr/local/bin"; LC_ALL=C; export PATH LC_ALL'

interface KeptCommand {
  command: string
  userEnv: CommandOptions['userEnv']
}

export class KeptShell {
  readonly #connection: Transport
  readonly #become: (script: string) => string
  #channel: Channel | undefined
  busy = false

  constructor(connection: Transport, become: (script: string) => string) {
    this.#connection = connection
    this.#become = become
  }

  async run(command: KeptCommand, signal: AbortSignal): Promise<CommandResult> {
    this.busy = true
    try {
      const started = performance.now()
      const channel = await this.#open(signal)
      return { ...(await this.#ask(channel, command, signal)), tookMs: performance.now() - started }
    } finally {
      this.busy = false
    }
  }

  async #open(signal: AbortSignal): Promise<Channel> {
    if (this.#channel) return this.#channel
    // Prefer bash, which can send a packet without starting a process when every millisecond counts.
    const channel = await this.#connection.channel(
      this.#become('command -v bash >/dev/null && exec bash --noprofile --norc; exec sh'),
      { signal },
    )
    channel.setEncoding('utf8')
    channel.stderr.setEncoding('utf8')
    channel.on('error', () => undefined)
    channel.once('close', () => {
      if (this.#channel === channel) this.#channel = undefined
    })
    channel.write(`${endOfLoginNoise}; ${rootEnvironment}\n`)
    this.#channel = channel
    return channel
  }

  #ask(
    channel: Channel,
    { command, userEnv }: KeptCommand,
    signal: AbortSignal,
  ): Promise<Omit<CommandResult, 'tookMs'>> {
    const mark = `haywire-${randomBytes(8).toString('hex')}`
    return new Promise((resolve, reject) => {
      let stdout = ''
      let stderr = ''
      const done = new RegExp(`\\n${mark} (\\d+)\\n$`)
      const onStdout = (text: string) => {
        stdout += text
        observe()
      }
      const onStderr = (text: string) => {
        stderr += text
        observe()
      }
      const observe = () => {
        const end = done.exec(stdout.slice(-mark.length - 8))
        if (!end || !stderr.endsWith(`\n${mark}\n`)) return
        settle()
        resolve({
          code: Number(end[1]),
          stdout: stdout.slice(0, -end[0].length),
          stderr: stderr.slice(0, -mark.length - 2),
        })
      }
      const broken = () => {
        settle()
        reject(
          expiredPassword(this.#connection.name, { stdout, stderr }) ??
            new AccessError(
              'broken',
              `${this.#connection.name}: the connection broke while ${JSON.stringify(short(command))} was running`,
            ),
        )
      }
      const stop = () => {
        settle()
        // Discard this shell, as the running command's output would mix into the next one's.
        this.#channel = undefined
        channel.close()
        reject(signal.reason as Error)
      }
      const settle = () => {
        channel.off('data', onStdout)
        channel.stderr.off('data', onStderr)
        channel.off('close', broken)
        signal.removeEventListener('abort', stop)
      }
      if (signal.aborted) return stop()
      channel.on('data', onStdout)
      channel.stderr.on('data', onStderr)
      channel.once('close', broken)
      signal.addEventListener('abort', stop, { once: true })
      const script = userEnv ? `${exporting(userEnv)}\n${command}` : command
      channel.write(`(eval ${quote(script)}) </dev/null; printf '\\n${mark} %d\\n' $?; printf '\\n${mark}\\n' >&2\n`)
    })
  }
}
