// Types commands into a node's console, one at a time. They share a session, because appliances allow few.
import { AccessError, type CommandOptions, type CommandResult, type Shell } from '../../access.ts'
import { noAnswerIn } from '../../text/no-answer.ts'
import { aborted } from '../../time/deadline.ts'
import { inTime } from '../command-timeout.ts'
import type { Transport } from '../transport.ts'
import { answersFrom, answersIn, type Answer } from './answers.ts'
import { sayLackingCharacter } from './encoding.ts'
import { complaintIn, rejectionIn, linesOf } from './errors.ts'
import { withoutLogMessages } from './log-lines.ts'
import { doubtOfSilence, joined, type Printed } from './output.ts'
import { ConsoleSession, exitedEarly, type ConsoleSettings, type Typing } from './session.ts'
import { Terminal } from './terminal.ts'
import { onlyLeaves, switchesContext, unfamiliarIn, type TypedLine } from './script.ts'

/** An unused session is closed after this time, unless it has no prompt: such a console takes seconds to wake. */
const idleMs = 15_000

export class Dialogue implements Pick<Shell, 'run'>, Disposable {
  readonly #connection: Transport
  readonly #settings: ConsoleSettings
  readonly #rejected = new Set<string>()
  #session: ConsoleSession | undefined
  #idle: NodeJS.Timeout | undefined
  #queue: Promise<unknown> = Promise.resolve()

  constructor(connection: Transport, settings: ConsoleSettings) {
    this.#connection = connection
    this.#settings = settings
  }

  /** Types each line once. After an error it types no more, and returns only that. An empty command just logs in. */
  run(command: string, options: CommandOptions = {}): Promise<CommandResult> {
    return this.#inTurn(command, options, async signal => {
      // Half a script could leave the device half changed.
      const why = sayLackingCharacter(command, answersIn(options), this.#settings.encoding)
      if (why) throw new AccessError('missing', `${this.#connection.name}: nothing was typed, because ${why}`)
      const started = performance.now()
      const session = await this.#readySession(options, signal)
      const { prompt } = session
      const printed = await this.#typeLines(session, command, options, signal)
      const { hasEnded } = session
      if (hasEnded && !options.verbatim) throw exitedEarly(this.#connection.name, command)
      // The next command must not find itself in another mode or context, which not every prompt shows.
      const mayHaveMoved = prompt !== '' && linesOf(command).some(switchesContext)
      if (session.prompt !== prompt || printed.skipped !== undefined || mayHaveMoved) session.close()
      else if (prompt) this.#idle = setTimeout(() => session.close(), idleMs).unref()
      return {
        code: null,
        ...printed,
        stderr: '',
        tookMs: performance.now() - started,
        ...(hasEnded && { hungUp: true }),
      }
    })
  }

  /** The completions that the console offers after `text`, in the order shown. */
  complete(text: string, options: CommandOptions): Promise<string[]> {
    return this.#inTurn(`${text}<TAB>`, options, async signal =>
      (await this.#readySession(options, signal)).complete(text, this.#typing(signal)),
    )
  }

  [Symbol.dispose](): void {
    clearTimeout(this.#idle)
    this.#session?.close()
  }

  async #inTurn<T>(command: string, options: CommandOptions, work: (signal: AbortSignal) => Promise<T>): Promise<T> {
    let waiting: string | undefined
    const take = (signal: AbortSignal): Promise<T> =>
      work(signal).catch((error: unknown) => {
        if (!this.#session?.hasEnded) waiting = this.#session?.waiting
        // What it still prints would be taken for the next answer.
        this.#session?.close()
        throw error
      })
    try {
      return await inTime(this.#connection, command || 'the login', options, signal => {
        const earlier = this.#queue
        const turn = Promise.race([earlier, aborted(signal)]).then(() => take(signal))
        this.#queue = Promise.allSettled([earlier, turn]).then(() => undefined)
        return turn
      })
    } catch (cause) {
      if (waiting === undefined || !(cause instanceof AccessError) || cause.kind !== 'timeout') throw cause
      throw new AccessError('timeout', `${cause.message}. ${waiting}`, { cause })
    }
  }

  async #readySession({ newSession }: CommandOptions, signal: AbortSignal): Promise<ConsoleSession> {
    clearTimeout(this.#idle)
    const earlier = this.#session
    if (earlier && !newSession && (await earlier.isReady(signal))) return earlier
    const wasOpen = earlier?.hasEnded === false
    earlier?.close()
    return this.#open(signal).catch((error: unknown) => {
      // Some devices end the connection with its session. No command has been typed, so it is safe to try again.
      if (wasOpen && error instanceof AccessError && error.kind === 'broken') return this.#open(signal)
      throw error
    })
  }

  async #open(signal: AbortSignal): Promise<ConsoleSession> {
    const { entry, encoding } = this.#settings
    const channel = await this.#connection.channel(entry, { pty: true, signal })
    this.#session = new ConsoleSession(new Terminal(channel, this.#connection.name, encoding), this.#settings)
    await this.#session.begin(this.#typing(signal))
    return this.#session
  }

  async #typeLines(
    session: ConsoleSession,
    command: string,
    options: CommandOptions,
    signal: AbortSignal,
  ): Promise<Printed & Pick<CommandResult, 'skipped' | 'unfamiliar'>> {
    const { newSession: isAction = false, isHeal = false, hasProof, verbatim, readsLog, foreseen } = options
    const shared = { used: new Set<Answer>(), isAction, isTranscript: !verbatim, readsLog }
    const lines = linesOf(command)
    const hasModes = !this.#settings.learnsPrompt && !this.#settings.answersEnd
    const prompts = new Set<string>()
    const parts: TypedLine[] = []
    for (const [index, line] of lines.entries()) {
      if (session.hasEnded) throw exitedEarly(this.#connection.name, line)
      prompts.add(session.prompt)
      const skipped = lines[index + 1]
      const typing = { ...this.#typing(signal, answersIn(options)), ...shared }
      const printed = await session.type(line, { ...typing, keepsLateMessages: isAction && skipped !== undefined })
      const stopped = { ...printed, ...(skipped !== undefined && { skipped }) }
      if (this.#hasFailed(printed)) return hasProof && onlyLeaves(lines.slice(index + 1)) ? printed : stopped
      parts.push({ ...printed, command: line, hasNewPrompt: !prompts.has(session.prompt) })
      const message = unfamiliarIn(parts, { lines, isAction, isHeal, hasProof, hasModes, foreseen })
      if (message !== undefined) return { ...stopped, unfamiliar: { command: line, message } }
    }
    return joined(parts)
  }

  #hasFailed(printed: Printed): boolean {
    const text = withoutLogMessages(printed.stdout.split('\n')).join('\n')
    const error = rejectionIn(text, this.#settings.errors) ?? complaintIn(text) ?? noAnswerIn(text)
    return (error ?? doubtOfSilence(printed)) !== undefined
  }

  #typing(signal: AbortSignal, own: Answer[] = []): Typing {
    const answers = [...own, ...answersFrom(this.#settings.answers)]
    return { answers, used: new Set(), rejected: this.#rejected, signal }
  }
}
