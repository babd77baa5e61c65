// Decides whether a script may go on after a line. No list has every error, so an unfamiliar message stops it.
import type { CommandOptions } from '../../access.ts'
import { confirmation, leavingCommand, limiting, showingCommand, switchingCommand } from '../../text/word-lists.ts'
import { affirms, hasWords } from '../../text/words.ts'
import { hintsAtFailure, linesOf } from './errors.ts'
import { isAlarming, withoutLogMessages } from './log-lines.ts'
import type { Printed } from './output.ts'

export interface TypedLine extends Printed {
  command: string
  /** it has led to a prompt that the script has not seen before */
  hasNewPrompt: boolean
}

interface Script extends Pick<CommandOptions, 'foreseen' | 'isHeal' | 'hasProof'> {
  lines: string[]
  isAction: boolean
  /** false for a built-in product, in which no line changes what the next one acts on */
  hasModes: boolean
}

/** The message that leaves it open whether the latest of the typed lines has worked. */
export function unfamiliarIn(typed: TypedLine[], script: Script): string | undefined {
  const latest = typed.at(-1)
  if (!latest || !needsConfirmation(latest, typed, script)) return undefined
  const { command, stdout, otherReadings = [] } = latest
  const isNew = (line: string): boolean => !isForeseen(line, script)
  const messages = withoutLogMessages(linesOf(stdout.replaceAll(goodResult, ''))).filter(isNew)
  if (!script.hasModes || onlyShows(command)) return hintsAtFailure(stdout) ? messages.find(hintsAtFailure) : undefined
  // A heal that stops halfway leaves the fault, so it needs a sign of failure, or a doubt about what it would act on.
  if (script.isHeal && !mayBeInOldContext(latest)) return messages.find(hintsAtFailure)
  const alarms = [stdout, ...otherReadings.map(({ text }) => text)].flatMap(linesOf).filter(isAlarming)
  return messages.find(line => !isConfirmation(line, latest)) ?? alarms.find(isNew)
}

/** Whether each line is a command such as `show`, whose output is at most filtered. */
export function onlyShows(command: string): boolean {
  return linesOf(command).every(line => showingCommand.test(line))
}

/** Whether these lines of a script, if any, only leave a mode or the session. */
export function onlyLeaves(lines: string[]): boolean {
  return lines.every(line => leavingCommand.test(line))
}

/** Whether the command selects what later ones are about. */
export function switchesContext(command: string): boolean {
  return switchingCommand.test(command) && !onlyShows(command)
}

function mayBeInOldContext({ command, hasNewPrompt }: TypedLine): boolean {
  return switchesContext(command) && !hasNewPrompt
}

function needsConfirmation(latest: TypedLine, typed: TypedLine[], script: Script): boolean {
  const { lines, isAction, hasProof, foreseen } = script
  const { command, hasNewPrompt } = latest
  const showsExpected = ({ stdout }: Printed): boolean => foreseen?.texts.some(text => affirms(stdout, text)) ?? false
  // A line that leads to a new prompt was accepted, in whatever words. And leaving does no harm.
  if (hasProof && hasNewPrompt) return false
  if (isAction && onlyLeaves(lines.slice(typed.length)) && (hasProof || showsExpected(latest))) return false
  // A reading has output on any line, but must not go on to read another context or node than it has asked for.
  if (typed.length < lines.length) return isAction || mayBeInOldContext(latest)
  // The `Done` of an earlier line says nothing about the last one.
  return isAction && typed.some(showsExpected) && !leavingCommand.test(command)
}

/** An error may quote its command, or have a single expected word by chance. */
function isForeseen(line: string, { foreseen, lines }: Script): boolean {
  const announces = (text: string): boolean =>
    affirms(line, text) &&
    (text.includes(' ') || line.startsWith(text)) &&
    !hasWords(lines.join('\n'), text) &&
    !isQualified(line.replace(text, ''))
  return (
    foreseen !== undefined && (foreseen.ignores(line) || foreseen.texts.some(one => one === line || announces(one)))
  )
}

function isConfirmation(line: string, { hasNewPrompt }: TypedLine): boolean {
  const message = line.replace(/^info: */i, '').replace(/[.!]+$/, '')
  const namesMode = hasNewPrompt && /^(?:[^\s,;:]+ ){1,5}mode$/i.test(message)
  return (namesMode || confirmation.test(message)) && !isQualified(message)
}

function isQualified(message: string): boolean {
  return limiting.test(message) || hintsAtFailure(message)
}

/** Expressway's answer to an `xCommand`. */
const goodResult = /^\*r .*\(status=OK\).*(?:\n .*)*/gm
