// Console output: permanent lines and, on a terminal, a status block below them that is redrawn in place.
import { createRequire } from 'node:module'
import { styleText } from 'node:util'
import type * as LogUpdate from 'log-update'
import { withPlainIds } from '../plain-ids.ts'

/** The part of a stream that is needed; process.stderr is one. */
export interface ScreenStream {
  write(text: string): unknown
  isTTY?: boolean
  columns?: number
  rows?: number
}

export type Paint = (format: 'bold' | 'dim' | 'green' | 'red' | 'yellow' | 'cyan', text: string) => string

export interface Screen {
  /** whether the status block is shown; it is not in a pipe or a log */
  live: boolean
  /** returns the text unchanged if colours are disabled */
  paint: Paint
  /** prints one or more permanent lines, with plain ids */
  say(text: string): void
  /**
   * Like `say`, after Ctrl-C. The terminal then drops pending output, so the cursor may be anywhere, and erasing the
   * status block could erase permanent lines.
   */
  sayInterrupted(text: string): void
  /** replaces the status block; an empty list removes it */
  show(lines: string[]): void
}

/** Prefixes every line with the name of its run, for runs in parallel. Such a stream has no status block. */
export function labelled(stream: ScreenStream, name: string): ScreenStream {
  return { write: text => stream.write(text.replaceAll(/^(?=.)/gm, `${name}  `)) }
}

export function openScreen(stream: ScreenStream): Screen {
  const live = stream.isTTY === true && process.env.TERM !== 'dumb'
  const paint: Paint =
    live && !process.env.NO_COLOR
      ? (format, text) => styleText(format, text, { validateStream: false })
      : (_format, text) => text
  const write = (text: string): void => void stream.write(`${withPlainIds(text)}\n`)
  if (!live) return { live, paint, say: write, sayInterrupted: write, show: () => undefined }
  // It is slow to load, and only a terminal needs it.
  const { createLogUpdate } = createRequire(import.meta.url)('log-update') as typeof LogUpdate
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
      shown = withPlainIds(lines.join('\n'))
      if (shown !== '') return block(shown)
      block.clear()
      block.done()
    },
  }
}
