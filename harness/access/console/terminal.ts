// A channel as a terminal: it takes keys, and acts on what the screen has shown for long enough.
import { AccessError } from '../../access.ts'
import type { Channel } from '../transport.ts'
import { decoderFor, encoded } from './encoding.ts'
import { beforeLastMessages } from './log-lines.ts'
import { Screen, type Shown } from './screen.ts'

/** What to do if the screen stays as it is, apart from log messages. */
export interface Reaction<T> {
  afterMs: number
  act(): T
}

/** Output arrives in pieces, so a line counts only after it has stood for a while. In ms. */
export const standing = {
  /** a line that was expected letter by letter */
  known: 20,
  likely: 300,
  /** a screen without any sign that the console is ready */
  silent: 2000,
  /** a key that the console may take without Enter */
  key: 3000,
}

/** A product's full configuration can be several megabytes. */
const mostMiB = 16

export class Terminal {
  /** the user and the machine, for messages */
  readonly name: string
  hasEnded = false
  readonly #channel: Channel
  readonly #encoding: string
  readonly #screen = new Screen(
    () => this.#onChange?.(),
    reply => this.#reply(reply),
  )
  #hasTypedCommand = false
  #bytes = 0
  #onChange: (() => void) | undefined

  constructor(channel: Channel, name: string, encoding = 'utf8') {
    this.name = name
    this.#channel = channel
    this.#encoding = encoding
    for (const stream of [channel, channel.stderr]) {
      const decoder = decoderFor(encoding)
      stream.on('data', (bytes: Buffer) => {
        this.#bytes += bytes.length
        if (this.#isFlooded) this.close()
        else this.#screen.add(decoder.write(bytes))
      })
    }
    channel.on('error', () => undefined)
    channel.once('close', () => this.#end())
  }

  /** What has appeared since the last keys. */
  get shown(): Shown {
    return this.#screen.read()
  }

  /** Types on an empty screen. */
  type(keys: string, { isCommand = false } = {}): void {
    const bytes = encoded(keys, this.#encoding)
    if (!bytes)
      throw new AccessError('missing', `${this.name}: the text to type has a character that ${this.#encoding} lacks`)
    if (isCommand) this.#bytes = 0
    this.#hasTypedCommand ||= isCommand
    this.#screen.clear({ keepsColumn: isCommand })
    this.#channel.write(bytes)
  }

  /** Keeps the screen, which then shows whether the last key was erased. */
  backspace(): void {
    this.#channel.write(Buffer.from('\x7f'))
  }

  /** Resolves with the result of the first reaction that becomes due, or with undefined if the session ends. */
  async when<T>(react: (shown: Shown) => Reaction<T> | undefined, signal: AbortSignal): Promise<T | undefined> {
    signal.throwIfAborted()
    const { promise, resolve, reject } = Promise.withResolvers<T | undefined>()
    let timer: NodeJS.Timeout | undefined
    let state: string | undefined
    let reaction: Reaction<T> | undefined
    const act = (): void => {
      state = undefined
      if (this.#screen.isCurrent) resolve(Promise.try(() => reaction?.act()))
    }
    this.#onChange = () => {
      if (!this.#screen.isCurrent) return
      if (this.#isFlooded)
        return reject(new AccessError('broken', `${this.name}: the console printed more than ${mostMiB} MiB`))
      if (this.hasEnded) return resolve(undefined)
      const { shown } = this
      const { lines, last } = beforeLastMessages(shown)
      reaction = react(shown)
      const earlier = state
      state = `${reaction?.afterMs} ${lines.length} ${last}`
      if (state === earlier) return
      clearTimeout(timer)
      // After a stall of this process, timers fire before waiting input is read. The second one lets it in.
      if (reaction) timer = setTimeout(() => (timer = setTimeout(act)), reaction.afterMs)
    }
    const stop = (): void => reject(signal.reason)
    signal.addEventListener('abort', stop)
    try {
      this.#onChange()
      return await promise
    } finally {
      this.#onChange = undefined
      clearTimeout(timer)
      signal.removeEventListener('abort', stop)
    }
  }

  close(): void {
    if (!this.hasEnded) this.#channel.close()
    this.#end()
  }

  get #isFlooded(): boolean {
    return this.#bytes > mostMiB * 2 ** 20
  }

  /** A later query may be part of a file that a command prints. Its reply would be typed at a prompt or a question. */
  #reply(reply: string): void {
    if (!this.#hasTypedCommand && !this.hasEnded) this.#channel.write(Buffer.from(reply))
  }

  #end(): void {
    this.hasEnded = true
    this.#onChange?.()
  }
}
