// A terminal as a program sees it over SSH: with a pty it echoes, edits and completes lines, without one it does not.
import type { ServerChannel } from 'ssh2'
import type { Rewording } from '../rewording/rewording.ts'
import { choice } from './choices.ts'
import { settings } from './settings.ts'

export class Terminal {
  completes: string[] = []
  readonly kind: string // of the pty; empty without one
  private readonly channel: ServerChannel
  private typed = ''
  private line = ''
  private secret = false
  private prompt = ''
  private reader?: (line: string | undefined) => void
  private ended = false
  private sudoUntil = 0
  private rewording?: Rewording

  constructor(channel: ServerChannel, kind: string) {
    this.channel = channel
    this.kind = kind
    channel.on('data', (data: Buffer) => {
      this.typed += data.toString()
      this.read()
    })
    const ending = (): void => {
      this.ended = true
      this.read()
    }
    channel.on('end', ending).on('close', ending)
  }

  print(text: string): void {
    if (!this.channel.writable) return
    // Prompts and echoes are no whole lines, and stay as they are.
    const said = this.rewording && /.\n+$/.test(text) ? this.rewording.lines(text) : text
    this.channel.write(this.kind ? said.replaceAll('\n', '\r\n') : said)
  }

  async reworded(rewording: Rewording, command: () => Promise<void>): Promise<void> {
    this.print(rewording.before)
    this.rewording = rewording
    await command().finally(() => (this.rewording = undefined))
    this.print(rewording.after)
  }

  /** The next line that is typed; nothing when the user has gone, or has pressed Ctrl-D. */
  async ask(prompt: string, secret = false): Promise<string | undefined> {
    this.prompt = prompt
    this.secret = secret
    this.print(prompt)
    return new Promise(reader => {
      this.reader = reader
      this.read()
    })
  }

  /** sudo asks once for each login, and again when it was not used for a while. */
  async sudo(): Promise<boolean> {
    if (!this.kind) this.print('sudo: no tty present and no askpass program specified\n')
    if (!this.kind) return false
    for (let attempt = 0; Date.now() > this.sudoUntil; attempt++) {
      if (attempt === 3) this.print('sudo: 3 incorrect password attempts\n')
      if (attempt === 3) return false
      if (attempt > 0) this.print('Sorry, try again.\n')
      const password = await this.ask('[sudo] password for admin: ', true)
      if (password === undefined) return false
      if (password === settings.password) break
    }
    this.sudoUntil = Date.now() + choice.sudoAsksAgainMs
    return true
  }

  end(code: number): void {
    if (!this.channel.writable) return
    this.channel.exit(code)
    this.channel.end()
  }

  private answer(line: string | undefined): void {
    const { reader } = this
    this.reader = undefined
    this.line = ''
    reader?.(line)
  }

  // Keys that are typed while a command runs wait for the next prompt.
  private read(): void {
    while (this.reader && this.typed) {
      const key = this.typed.charAt(0)
      this.typed = this.typed.slice(1)
      if (key === '\r' || key === '\n') {
        if (key === '\r' && this.typed.startsWith('\n')) this.typed = this.typed.slice(1)
        this.echo('\n')
        this.answer(this.line)
      } else if (key === '\x04' && !this.line) this.answer(undefined)
      else if (key === '\x03') {
        this.line = ''
        this.echo(`^C\n${this.prompt}`)
      } else if (key === '\x7f' || key === '\b') {
        if (this.line && !this.secret) this.echo('\b \b')
        this.line = this.line.slice(0, -1)
      } else if (key === '\t' && this.kind) this.complete()
      else {
        this.line += key
        if (!this.secret) this.echo(key)
      }
    }
    if (this.reader && this.ended) this.answer(undefined)
  }

  private echo(text: string): void {
    if (this.kind) this.print(text)
  }

  private complete(): void {
    const fitting = this.completes.filter(word => word.startsWith(this.line)).toSorted()
    const [first = ''] = fitting
    let common = first
    while (!fitting.every(word => word.startsWith(common))) common = common.slice(0, -1)
    if (fitting.length > 1 && common === this.line) this.print(`\n${fitting.join('  ')}\n${this.prompt}${this.line}`)
    else this.echo(common.slice(this.line.length))
    if (fitting.length > 0) this.line = common
  }
}
