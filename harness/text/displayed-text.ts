// Turns a program's output into the text that a person sees in a terminal, which is what patterns are written for.
import { stripVTControlCharacters } from 'node:util'

/** Without colours and control characters. Text after a carriage return overwrites the start of its line. */
export function displayed(output: string): string {
  return output
    .split('\n')
    .map(line => line.split('\r').reduce(overwritten, ''))
    .join('\n')
}

const erasingLine = ['\u001B[K', '\u001B[0K', '\u001B[2K']

function overwritten(shown: string, part: string): string {
  const text = stripVTControlCharacters(part).replaceAll(/[^\P{Cc}\t]/gu, '')
  return erasingLine.some(code => part.includes(code)) ? text : text + shown.slice(text.length)
}
