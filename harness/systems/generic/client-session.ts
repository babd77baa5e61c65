// Keeps a client command running, with pipes to its input and from its output.
import { createInterface } from 'node:readline'
import { PassThrough } from 'node:stream'
import type { CommandExit } from '../../host/commands.ts'
import { textOf } from '../../text/error-text.ts'
import { runAsClient, type ClientSettings } from './client-command.ts'
import { takeMemo } from './client-memo.ts'

/** Only the last lines are kept, which say why it ended. */
const mostErrorLines = 100

export class ClientSession {
  /** Never rejects. `printed` is the error output that nobody has taken. */
  readonly ended: Promise<CommandExit>
  #isOver = false
  readonly #input = new PassThrough()
  readonly #lines: AsyncIterator<string, undefined>
  readonly #over = new AbortController()
  #errorLines: string[] = []
  #unreadLines = 0

  constructor(client: ClientSettings, command: string, env: Record<string, string>) {
    const [output, errors] = [new PassThrough(), new PassThrough()]
    const lines = createInterface(output).on('line', () => (this.#unreadLines += 1))
    this.#lines = lines[Symbol.asyncIterator]()
    const errorLines = createInterface(errors).on('line', line => {
      if (!takeMemo(client.onThisHost, line)) this.#errorLines = [...this.#errorLines.slice(-mostErrorLines), line]
    })
    const pipes = { input: this.#input, output, errors }
    this.ended = runAsClient(client, command, { env, limitMs: Infinity, signal: this.#over.signal, pipes })
      .catch((error: unknown): CommandExit => ({ code: null, stdout: '', printed: '', cutShort: textOf(error) }))
      .then(async exit => {
        this.#isOver = true
        output.end()
        await new Promise(closed => errorLines.once('close', closed) && errors.end())
        return { ...exit, printed: this.takeErrors() }
      })
  }

  send(line: string): void {
    this.#input.write(`${line}\n`)
  }

  /** Undefined if the command has ended. */
  async nextLine(): Promise<string | undefined> {
    const { value } = await this.#lines.next()
    this.#unreadLines -= 1
    return value
  }

  /** Output that nobody has asked for would be taken as the answer to the next request. */
  get isReady(): boolean {
    return !this.#isOver && this.#unreadLines === 0
  }

  takeErrors(): string {
    return this.#errorLines.splice(0).join('\n').trim()
  }

  /** Kills the command with its children. */
  end(): Promise<CommandExit> {
    this.#over.abort()
    return this.ended
  }
}
