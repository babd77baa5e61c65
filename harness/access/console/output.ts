// Separates a command's output from all else on the screen. If that is uncertain, it also gives the other readings.
import type { CommandResult } from '../../access.ts'
import { terminal } from '../ssh/session.ts'
import { afterPrompt, echoIn, mayBeEcho } from './echo.ts'
import { hintsAtFailure } from './errors.ts'
import { withoutLogMessages } from './log-lines.ts'
import { endsInUpperLine, hasName } from './prompts.ts'

export type Printed = Pick<CommandResult, 'stdout' | 'otherReadings'>

export interface Typed {
  command: string
  /** the prompt at which it was typed */
  prompt: string
  /** the line above the session's first prompt */
  upperLine: string
  /** whether the console has echoed an earlier command */
  echoes: boolean
  readsLog: boolean
}

type Reading = [doubt: string, lines: readonly string[]]

/** `lines` are all from the typing of the command to the next prompt. */
export function outputIn(lines: readonly string[], typed: Typed): Printed {
  const withoutLog = (all: readonly string[], mendsWords: boolean): readonly string[] =>
    typed.readsLog ? all : withoutLogMessages(all, { mendsWords })
  const { output, widest, narrowest } = trimmed(withoutLog(lines, false), typed)
  // Spaces at the end of a line may be those that erased a pager's prompt.
  const mended = [lines, lines.map(line => line.trimEnd())].map(all => trimmed(withoutLog(all, true), typed).output)
  const readings: Reading[] = [
    ['a line that may be the echo of the command', narrowest],
    ['a line that may belong to the prompt, or to an earlier command', widest],
    ['a line that looks like a log message (to read a log, set `exitCode: any`)', trimmed(lines, typed).output],
    ...mended.map((one): Reading => ['a line that a log message may have cut in two', one]),
    ...[output, ...mended].map((one): Reading => ['a line that the console may have wrapped', unwrapped(one)]),
  ]
  const stdout = textOf(output)
  const otherReadings = readings
    .map(([doubt, other]) => ({ doubt, text: textOf(other) }))
    .filter(({ text }) => text.trim() !== stdout.trim())
  return { stdout, ...(otherReadings.length > 0 && { otherReadings }) }
}

/** The output of a script, from that of its lines. */
export function joined(parts: readonly Printed[]): Printed {
  const texts = parts.map(({ stdout }) => stdout)
  const otherReadings = parts.flatMap((part, index) =>
    (part.otherReadings ?? []).map(({ doubt, text }) => ({ doubt, text: texts.with(index, text).join('') })),
  )
  return { stdout: texts.join(''), ...(otherReadings.length > 0 && { otherReadings }) }
}

/** What is uncertain if a command printed nothing, but an error may be its own, such as one with a timestamp. */
export function doubtOfSilence({ stdout, otherReadings = [] }: Printed): string | undefined {
  return stdout.trim() === '' ? otherReadings.find(({ text }) => hintsAtFailure(text))?.doubt : undefined
}

export function textOf(lines: readonly string[]): string {
  return lines.map(line => `${line.trimEnd()}\n`).join('')
}

/** Without echo and prompts. */
function trimmed(lines: readonly string[], typed: Typed): Record<'output' | 'widest' | 'narrowest', string[]> {
  const { command, prompt, upperLine, echoes } = typed
  const isRedrawn = (line: string): boolean =>
    hasName(prompt) && line.trim().startsWith(prompt) && command.startsWith(afterPrompt(line, prompt))
  const echo = echoIn(lines, command, prompt)
  const [start, end] = echo ?? [0, 0]
  const after = lines.slice(end).filter(line => !isRedrawn(line))
  const upper = endsInUpperLine(after, upperLine, prompt)
  const body = upper === 'no' ? after : after.slice(0, -1)
  const widest = [...lines.slice(0, start).filter(line => !isRedrawn(line)), ...(upper === 'yes' ? body : after)]
  const first = body.findIndex(line => line.trim() !== '')
  if (echo || first < 0) return { output: body, widest, narrowest: body }
  // A rewritten echo may be wrapped too, and then ends with the command's last word.
  const ending = command.split(/\s/).at(-1) ?? ''
  const isLonger = !body[first]?.includes(ending) && `${body[first]}${body[first + 1]}`.trimEnd().endsWith(ending)
  const narrowest = echoes || mayBeEcho(body[first] ?? '', command) ? body.slice(first + (isLonger ? 2 : 1)) : body
  return { output: echoes ? narrowest : body, widest, narrowest }
}

/** The widths at which consoles break lines themselves. */
const widths = new Set([79, 80, 132, terminal.cols])

function unwrapped(lines: readonly string[]): readonly string[] {
  const width = lines.reduce((most, { length }) => Math.max(most, length), 0)
  if (!widths.has(width)) return lines
  const isTableRow = (line = ''): boolean => line.length === width && /\S {2,}\S/.test(line)
  const goesOn = (line: string, next?: string): boolean =>
    line.length === width && !/[-=*_]{4}$/.test(line) && !(isTableRow(line) && isTableRow(next))
  return lines
    .map((line, index) => (goesOn(line, lines[index + 1]) ? line : `${line}\n`))
    .join('')
    .split('\n')
}
