// Turns a program's output into the text that a person sees in a terminal, which is what patterns are written for.
import { stripVTControlCharacters } from 'node:util'

/** Without colours and control characters. Text after a carriage return replaces the line, as in a progress display. */
export function displayed(output: string): string {
  return stripVTControlCharacters(output)
    .split('\n')
    .map(line => line.split('\r').findLast(part => part !== '') ?? '')
    .join('\n')
    .replaceAll(/[^\P{Cc}\n\t]/gu, '')
}
