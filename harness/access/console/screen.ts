// The lines that a console's terminal shows. xterm.js interprets the escape sequences.
import xterm from '@xterm/headless'
import { terminal } from '../ssh/session.ts'

export interface Shown {
  /** the lines that have ended. One that the terminal has wrapped is whole */
  lines: string[]
  /** the line of the cursor, where a prompt or a question stands */
  last: string
}

/** A row takes 6 kB, so text is written in pieces that cannot overflow a short scrollback. */
const pieceLength = 1000
/** Stands for a tab, which the terminal would turn into spaces. A user's pattern may expect the tab. */
const tab = '\u2409'
/**
 * These 8-bit codes start a control string, which would hide all text up to the next escape sequence. They are usually
 * text in another encoding, such as the second byte of UTF-8's `ß` read as Latin-1.
 */
const stringStarts = /[\u0090\u0098\u009D-\u009F]/g
const alternateScreens = new Set<unknown>([47, 1047, 1049])

export class Screen {
  readonly #terminal = new xterm.Terminal({
    cols: terminal.cols,
    rows: terminal.rows,
    scrollback: pieceLength,
    convertEol: true,
    allowProposedApi: true,
    logLevel: 'off',
  })
  readonly #onChange: () => void
  /** what has left the terminal; `last` is the start of its first line */
  #saved: Shown = { lines: [], last: '' }
  #unwritten = 0

  /** `onReply` gets the terminal's answers to queries, such as for the cursor's position. */
  constructor(onChange: () => void, onReply?: (reply: string) => void) {
    if (onReply) this.#terminal.onData(onReply)
    this.#onChange = onChange
    const { parser, buffer } = this.#terminal
    // What a program has shown counts, even if it then leaves its own screen, or clears the screen.
    for (const final of 'hl') parser.registerCsiHandler({ prefix: '?', final }, ([mode]) => alternateScreens.has(mode))
    const saveAll = (): boolean => {
      this.#saved = { lines: this.#linesTo(this.#lastUsedRow()), last: '' }
      this.#terminal.clear()
      return false
    }
    parser.registerEscHandler({ final: 'c' }, saveAll)
    parser.registerCsiHandler({ final: 'J' }, ([part]) => {
      const isWhole = part === 2 || (part === 0 && buffer.active.cursorX + buffer.active.cursorY === 0)
      return isWhole ? saveAll() : part === 3
    })
  }

  /** Whether all that was added is shown. */
  get isCurrent(): boolean {
    return this.#unwritten === 0
  }

  add(text: string): void {
    for (let at = 0; at < text.length; at += pieceLength) {
      this.#unwritten += 1
      const piece = text.slice(at, at + pieceLength)
      this.#terminal.write(piece.replaceAll('\t', tab).replaceAll(stringStarts, '\uFFFD'), () => {
        if (this.#terminal.buffer.active.baseY > 0) this.#saveAboveCursor()
        this.#unwritten -= 1
        if (this.isCurrent) this.#onChange()
      })
    }
  }

  read(): Shown {
    const lines = this.#linesTo(Math.max(this.#cursorRow(), this.#lastUsedRow()))
    const [last = ''] = lines.splice(this.#linesTo(this.#cursorRow()).length - 1, 1)
    return { lines, last }
  }

  /** Empties the screen. A console that redraws its line counts on the cursor's column. */
  clear({ keepsColumn }: { keepsColumn: boolean }): void {
    this.#terminal.clear()
    this.#saved = { lines: [], last: '' }
    const { cursorX } = this.#terminal.buffer.active
    // xterm.js allocates a new row for each one that it deletes. Text that is not shown yet may use any row.
    const rows = this.isCurrent ? this.#lastUsedRow() + 1 : terminal.rows
    this.add(`\u001B[${rows}M\u001B[${keepsColumn ? cursorX + 1 : 1}G`)
  }

  #saveAboveCursor(): void {
    const row = this.#cursorRow()
    const lines = this.#linesTo(row - 1)
    this.#saved = { lines, last: this.#terminal.buffer.active.getLine(row)?.isWrapped ? (lines.pop() ?? '') : '' }
    this.#terminal.clear()
  }

  #linesTo(lastRow: number): string[] {
    const lines = [this.#saved.last]
    for (let index = 0; index <= lastRow; index += 1) {
      const row = this.#terminal.buffer.active.getLine(index)
      const start = index === 0 || row?.isWrapped ? lines.pop() : ''
      lines.push(`${start}${row?.translateToString(true).replaceAll(tab, '\t')}`)
    }
    return this.#saved.lines.concat(lines)
  }

  #cursorRow(): number {
    const { baseY, cursorY } = this.#terminal.buffer.active
    return baseY + cursorY
  }

  #lastUsedRow(): number {
    const { active } = this.#terminal.buffer
    let row = active.length - 1
    while (row > 0 && !active.getLine(row)?.translateToString(true)) row -= 1
    return row
  }
}
