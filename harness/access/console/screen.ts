// The lines that a console's terminal shows.
import { displayed } from '../../text/displayed-text.ts'

export class Screen {
  /** the lines that have ended */
  readonly lines: string[] = []
  /** how much has been received */
  characters = 0
  #open = ''

  /** The line that has not ended, where a prompt or a question stands. */
  get last(): string {
    return shown(this.#open).trim()
  }

  add(text: string): void {
    this.characters += text.length
    const parts = (this.#open + text).split('\n')
    this.#open = parts.pop() ?? ''
    for (const part of parts) this.lines.push(shown(part))
  }

  /** Removes a pager's prompt or a question, once it is answered. */
  dropLast(): void {
    this.#open = ''
  }
}

/** Pagers erase their prompt with spaces, between backspaces or moves of the cursor. */
// oxlint-disable-next-line no-control-regex -- control characters are what is looked for
const erasure = /(?:\u0008+|\u001b\[\d+D) +(?:\u0008+|\u001b\[\d+D)|[^\u0008]\u0008(?!\u0008)/g

function shown(line: string): string {
  return displayed(line.replaceAll(erasure, '')).trimEnd()
}

/** The lines after the echo of the command, or undefined if there is none. A long echo may be wrapped or scrolled. */
export function afterEcho(lines: readonly string[], command: string, prompt: string): string[] | undefined {
  const typed = withoutSpaces(command)
  let wrapped = ''
  for (const [index, line] of lines.entries()) {
    const part = withoutSpaces(line.startsWith(prompt) ? line.slice(prompt.length) : line)
    wrapped = typed.startsWith(wrapped + part) ? wrapped + part : part
    const isScrolled = index === 0 && part.includes('$') && part.includes(typed.slice(-8))
    if (wrapped === typed || isScrolled) return lines.slice(index + 1)
  }
  return undefined
}

function withoutSpaces(text: string): string {
  return text.replaceAll(/\s/g, '')
}
