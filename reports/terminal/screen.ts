// Where a command speaks to people: lines that stay and, on a terminal, a few below them that are drawn anew in place.
import { styleText } from 'node:util'
import { createLogUpdate } from 'log-update'

/** The part of a stream that is needed; process.stderr is one. */
export interface ScreenStream {
  write(text: string): unknown
  isTTY?: boolean
  columns?: number
  rows?: number
}

export type Paint = (format: 'bold' | 'dim' | 'green' | 'red' | 'yellow' | 'cyan', text: string) => string

export interface Screen {
  /** whether a block is shown at all: there is none in a pipe or a log */
  live: boolean
  /** leaves the text as it is where colours are not wanted */
  paint: Paint
  /** a line that stays, or several */
  say(text: string): void
  /**
   * The same after Ctrl-C. The terminal then drops what it has not shown yet, so the cursor may stand anywhere: erasing
   * the block from there would take lasting lines away.
   */
  sayInterrupted(text: string): void
  /** what stands below them until the next call; nothing takes it away */
  show(lines: string[]): void
}

/** Says of every line to which of the runs beside each other it belongs. Nothing is drawn anew there. */
export function labelled(stream: ScreenStream, name: string): ScreenStream {
  return { write: text => stream.write(text.replaceAll(/^(?=.)/gm, `${name}  `)) }
}

export function openScreen(stream: ScreenStream): Screen {
  const live = stream.isTTY === true && process.env.TERM !== 'dumb'
  const paint: Paint =
    live && !process.env.NO_COLOR
      ? (format, text) => styleText(format, text, { validateStream: false })
      : (_format, text) => text
  const write = (text: string): void => void stream.write(`${text}\n`)
  if (!live) return { live, paint, say: write, sayInterrupted: write, show: () => undefined }
  const block = createLogUpdate(stream as NodeJS.WriteStream)
  let shown = ''
  return {
    live,
    paint,
    say(text) {
      block.clear()
      write(text)
      if (shown !== '') block(shown)
    },
    sayInterrupted(text) {
      block.done()
      write(text)
      if (shown !== '') block(shown)
    },
    show(lines) {
      shown = lines.join('\n')
      if (shown !== '') return block(shown)
      block.clear()
      block.done()
    },
  }
}
