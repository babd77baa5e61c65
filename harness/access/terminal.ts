// Drives a console in a terminal session, where each answer ends with a known line. The session stays open, because
// some products take seconds to show their banner.
import { AccessError, type CommandResult, type Shell } from '../access.ts'
import { questionIn, QuestionWatch, unexpected } from './questions.ts'
import { inTime } from './command-timeout.ts'
import { withoutControls } from './prompt-shell.ts'
import { short } from './ssh/connection.ts'
import type { Channel, Transport } from './transport.ts'

/** If the banner does not end with that line, the console is ready after this much silence. */
const greetingMs = 2000

/** `ends` matches the last line of every answer. The console shows no exit codes, so `code` is null. */
export function terminalShell(connection: Transport, ends: RegExp): Shell {
  const session = new Session(connection, ends)
  return {
    run: (command, options = {}) => inTime(connection, command, options, signal => session.type(command, signal)),
    stream: () =>
      Promise.reject(
        new AccessError('missing', `${connection.name}: the console does not support long-running commands`),
      ),
  }
}

/** Enough characters for any question. */
const longestLine = 4096

function lastLineOf(text: string): string {
  return withoutControls(text).split('\n').at(-1) ?? ''
}

class Session {
  readonly #connection: Transport
  readonly #ends: RegExp
  #channel: Channel | undefined
  /** the latest output, including any between commands */
  #shown = ''
  #last: Promise<unknown> = Promise.resolve()

  constructor(connection: Transport, ends: RegExp) {
    this.#connection = connection
    this.#ends = ends
  }

  /** Runs the command once the previous one has finished or failed. */
  type(command: string, signal: AbortSignal): Promise<CommandResult> {
    const turn = this.#last.then(() => this.#ask(command, signal))
    this.#last = turn.catch(() => undefined)
    return turn
  }

  async #ask(command: string, signal: AbortSignal): Promise<CommandResult> {
    signal.throwIfAborted()
    const started = performance.now()
    const channel = this.#channel ?? (await this.#open(signal))
    const asked = questionIn(lastLineOf(this.#shown))
    if (asked !== undefined) {
      this.#hangUp(channel)
      throw unexpected(`${this.#connection.name}: the console`, asked)
    }
    const answer = this.#answer(channel, command, signal)
    channel.write(`${command}\n`)
    return { code: null, stdout: await answer, stderr: '', tookMs: performance.now() - started }
  }

  async #open(signal: AbortSignal): Promise<Channel> {
    const channel = await this.#connection.channel(undefined, { signal })
    channel.setEncoding('utf8')
    channel.on('error', () => undefined)
    channel.once('close', () => {
      if (this.#channel === channel) this.#channel = undefined
    })
    this.#shown = ''
    channel.on('data', (more: string) => {
      this.#shown = (this.#shown + more).slice(-longestLine)
    })
    const greeting = withoutControls(await this.#answer(channel, undefined, signal))
    // A console that does not signal readiness may discard the first line, so send an empty one.
    if (
      !this.#ends.test(greeting.trimEnd().split('\n').at(-1) ?? '') &&
      questionIn(lastLineOf(greeting)) === undefined
    ) {
      channel.write('\n')
      await this.#answer(channel, undefined, signal)
    }
    this.#channel = channel
    return channel
  }

  /** Closes the session, as its remaining output would be mistaken for the next answer. */
  #hangUp(channel: Channel): void {
    this.#channel = undefined
    channel.close()
  }

  /** The output after the command's echo, up to the line that ends it. Without a command, the banner. */
  #answer(channel: Channel, command: string | undefined, signal: AbortSignal): Promise<string> {
    return new Promise((resolve, reject) => {
      let text = ''
      const done = (answer: string): void => {
        settle()
        resolve(answer)
      }
      let silence = command === undefined ? setTimeout(() => done(text), greetingMs) : undefined
      const questions = new QuestionWatch(asked => {
        settle()
        this.#hangUp(channel)
        const after = command === undefined ? '' : `after ${JSON.stringify(short(command))} `
        reject(unexpected(`${this.#connection.name}: ${after}the console`, asked))
      })
      const onData = (more: string): void => {
        text += more
        const plain = withoutControls(text)
        questions.shows(lastLineOf(plain))
        const typed = command === undefined ? 0 : plain.indexOf(command)
        const answer = plain.slice(typed + (command?.length ?? 0))
        if (typed >= 0 && plain.endsWith('\n') && this.#ends.test(answer.trimEnd().split('\n').at(-1) ?? ''))
          done(answer)
        else if (silence) silence = silence.refresh()
      }
      const broken = (): void => {
        settle()
        const what = command === undefined ? 'showed its banner' : `answered ${JSON.stringify(short(command))}`
        reject(new AccessError('broken', `${this.#connection.name}: the console exited before it ${what}`))
      }
      const stop = (): void => {
        settle()
        this.#hangUp(channel)
        reject(signal.reason as Error)
      }
      const settle = (): void => {
        clearTimeout(silence)
        questions.stop()
        channel.off('data', onData)
        channel.off('close', broken)
        signal.removeEventListener('abort', stop)
      }
      if (signal.aborted) return stop()
      channel.on('data', onData)
      channel.once('close', broken)
      signal.addEventListener('abort', stop, { once: true })
    })
  }
}
