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
  /** replaces the last line, on which a person types; an empty text removes it */
  prompt(line: string): void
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
  if (!live) return { live, paint, ...withoutBlock(stream, write) }
  // It is slow to load, and only a terminal needs it.
  const { createLogUpdate } = createRequire(import.meta.url)('log-update') as typeof LogUpdate
  const block = createLogUpdate(stream as NodeJS.WriteStream)
  const parts = { status: '', prompt: '' }
  let shown = ''
  const redraw = (changed: Partial<typeof parts>): void => {
    shown = Object.values(Object.assign(parts, changed)).filter(Boolean).join('\n\n')
    if (shown !== '') return block(shown)
    block.clear()
    block.done()
  }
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
    show: lines => redraw({ status: withPlainIds(lines.join('\n')) }),
    // The cursor is hidden while the block is shown.
    prompt: line => redraw({ prompt: line && `${line}▏` }),
  }
}

/** A person may still type, if the output goes through `tee`. */
function withoutBlock(stream: ScreenStream, write: Screen['say']): Omit<Screen, 'live' | 'paint'> {
  let shown = ''
  const prompt = (line: string): void => {
    if (line !== shown) stream.write(line.startsWith(shown) ? line.slice(shown.length) : `\n${line}`)
    shown = line
  }
  const say = (text: string): void => {
    const line = shown
    prompt('')
    write(text)
    prompt(line)
  }
  return { say, sayInterrupted: say, show: () => undefined, prompt }
}
