// Turns a program's output into the text that a person sees in a terminal, which is what patterns are written for.
// It works line by line. A live console has a terminal emulator instead, which is asynchronous.

/** Without colours and control characters. Text after a carriage return or a backspace overwrites what was there. */
export function displayed(output: string): string {
  return output
    .split('\n')
    .map(line => displayedLine(line.replaceAll('\0', '')).replaceAll(/[^\P{Cc}\t]/gu, ''))
    .join('\n')
}

const esc = '\u001B'
const stringStarts = '\u009D\u0090\u0098\u009E\u009F'

/** ECMA-48: CSI, with its parameters and final character; OSC, DCS, SOS, PM and APC up to their end; short ones. */
export const escapeSequence = [
  `(?:${esc}\\[|\u009B)([0-?]*)[ -/]*([@-~])`,
  `(?:${esc}[\\]PX^_]|[${stringStarts}])[^\u0007\u009C${esc}${stringStarts}]{0,4096}(?:\u0007|\u009C|${esc}\\\\)`,
  `${esc}(?![[\\]PX^_])[ -/]*[0-~]`,
].join('|')

const token = new RegExp(`${escapeSequence}|.`, 'gsu')
/** The bell, and the shifts between character sets that some terminals put after a colour. */
const invisible = '\u0007\u000E\u000F'
/** The cursor moves past the end of a line only up to this column. */
const lastColumn = 500

/** Invalid control characters (a NUL, an incomplete sequence) are kept, so that a parser can reject the line. */
export function displayedLine(line: string): string {
  if (!/[^\P{Cc}\t]/u.test(line)) return line
  const cells: (string | undefined)[] = []
  let cursor = 0
  for (const [text, parameters = '', final] of line.matchAll(token)) {
    const count = Number.parseInt(parameters, 10) || 0
    const [steps, end] = [Math.max(1, count), Math.max(cells.length, lastColumn)]
    if (text === '\r') cursor = 0
    else if (text === '\b' || final === 'D') cursor = Math.max(0, cursor - steps)
    else if (final === 'C') cursor = Math.min(end, cursor + steps)
    else if (final === 'G') cursor = Math.min(end, steps - 1)
    else if (final === 'K' && count === 1) cells.fill(' ', 0, cursor + 1)
    else if (final === 'K') cells.length = count === 2 ? 0 : Math.min(cells.length, cursor)
    else if (/^.$/su.test(text) && !invisible.includes(text)) cells[cursor++] = text
  }
  return Array.from(cells, cell => cell ?? ' ').join('')
}
