// Types commands into a generic node's console, one at a time. They share a session, because appliances allow few.
import { AccessError, type CommandOptions, type CommandResult, type Shell } from '../../access.ts'
import type { Answers } from '../../target/keys/source.ts'
import type { NodeConsole } from '../../target/target.ts'
import { aborted } from '../../time/deadline.ts'
import { inTime } from '../command-timeout.ts'
import { answersIn, type Answer } from '../prompt-shell.ts'
import { readSecret } from '../secrets.ts'
import type { Transport } from '../transport.ts'
import { complaintIn, rejectionIn } from './errors.ts'
import { ConsoleSession } from './session.ts'

/** An unused session is closed after this time. */
const idleMs = 15_000

export class Dialogue implements Pick<Shell, 'run'> {
  readonly #connection: Transport
  readonly #console: NodeConsole
  readonly #rejected = new Set<string>()
  #session: ConsoleSession | undefined
  #idle: NodeJS.Timeout | undefined
  #queue: Promise<unknown> = Promise.resolve()

  constructor(connection: Transport, console: NodeConsole) {
    this.#connection = connection
    this.#console = console
  }

  /** Types each line once. After an error it types no more, and returns only that. An empty command just logs in. */
  run(command: string, options: CommandOptions = {}): Promise<CommandResult> {
    return inTime(this.#connection, command, options, async signal => {
      const earlier = this.#queue
      const turn = Promise.race([earlier, aborted(signal)]).then(() => this.#take(command, options, signal))
      this.#queue = Promise.allSettled([earlier, turn]).then(() => undefined)
      return turn
    })
  }

  async #take(command: string, options: CommandOptions, signal: AbortSignal): Promise<CommandResult> {
    const started = performance.now()
    const answers = [...answersIn(options), ...answersFrom(this.#console.answers)]
    clearTimeout(this.#idle)
    if (options.newSession || !this.#session?.isAtPrompt) this.#hangUp()
    try {
      const session = this.#session ?? (await this.#open(signal))
      const { prompt } = session
      const stdout = await this.#typeLines(session, command, answers, signal)
      const { hasEnded } = session
      // The next command must not find itself in another mode.
      if (session.prompt === prompt) this.#idle = setTimeout(() => this.#hangUp(), idleMs).unref()
      else this.#hangUp()
      return { code: null, stdout, stderr: '', tookMs: performance.now() - started, ...(hasEnded && { hungUp: true }) }
    } catch (error) {
      // What it still prints would be taken for the next answer.
      this.#hangUp()
      throw error
    }
  }

  async #typeLines(session: ConsoleSession, command: string, answers: Answer[], signal: AbortSignal): Promise<string> {
    const outputs: string[] = []
    for (const line of command.split('\n').flatMap(one => one.trim() || [])) {
      if (session.hasEnded) throw new AccessError('broken', `${this.#connection.name}: the console exited too early`)
      const output = await session.type(line, answers, signal)
      if (rejectionIn(output, this.#console.errors) ?? complaintIn(output)) return output
      outputs.push(output)
    }
    return outputs.join('\n')
  }

  async #open(signal: AbortSignal): Promise<ConsoleSession> {
    const { entry, prompt, answers } = this.#console
    const channel = await this.#connection.channel(entry, { pty: true, signal })
    const session = new ConsoleSession(channel, { name: this.#connection.name, prompt, rejected: this.#rejected })
    this.#session = session
    await session.begin(answersFrom(answers), signal)
    return session
  }

  #hangUp(): void {
    this.#session?.close()
    this.#session = undefined
  }
}

/** Reads the secrets that they refer to. */
export function answersFrom(written: Answers = {}): Answer[] {
  return Object.entries(written).map(([question, text]) =>
    typeof text === 'string' ? { question, text } : { question, text: readSecret(text.secret), isSecret: true },
  )
}
