// Finds the echo of a command, which a console may wrap, scroll, complete or draw twice.
import { echoedCommand } from '../../text/word-lists.ts'

/** An echo comes first, apart from a few late lines. */
const mostLines = 50

/** The range of the lines that are the echo, or undefined if none surely is. */
export function echoIn(lines: readonly string[], command: string, prompt: string): [number, number] | undefined {
  const first = lines.slice(0, mostLines).map(line => afterPrompt(line, prompt))
  for (const start of first.keys()) {
    const end = start + echoLength(first.slice(start), command)
    if (end > start) return [start, end + echoLength(first.slice(end), command)]
  }
  return undefined
}

/** Whether the first line of an answer could be an echo that was rewritten, as an alias is. */
export function mayBeEcho(line: string, command: string): boolean {
  const typed = new Set(wordsOf(command))
  return echoedCommand.test(line) || wordsOf(line).some(word => typed.has(word))
}

export function afterPrompt(line: string, prompt: string): string {
  const text = line.trim()
  return text.startsWith(prompt) ? text.slice(prompt.length).trim() : text
}

function echoLength(lines: readonly string[], command: string): number {
  const [first] = lines
  if (!first) return 0
  const words = wordsOf(command)
  const typed = words.join('')
  const visible = wordsOf(first.replaceAll(/^(?:[$<]|\.{3})|(?:[$>]|\.{3})$/g, '')).join('')
  const isScrolled = visible.length >= 8 && visible !== wordsOf(first).join('') && typed.includes(visible)
  const completed = new RegExp(`^${words.map(word => `${RegExp.escape(word)}[a-z-]{0,20}`).join('')}$`)
  let shown = ''
  for (const [index, line] of lines.entries()) {
    shown += line
    if (wordsOf(shown).join('') === typed) return index + 1
    if (wordsOf(shown).length <= words.length && completed.test(wordsOf(shown).join(''))) return index + 1
  }
  return isScrolled ? 1 : 0
}

function wordsOf(text: string): string[] {
  return text.match(/[^\s|"]+|\|/g) ?? []
}
