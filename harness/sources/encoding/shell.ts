// Keeps a shell from splitting a remembered value. The value itself reaches a script only as a variable.
import { withVariables } from '../../text/variables.ts'
import type { Source } from '../keys.ts'
import type { Place } from '../placeholders.ts'
import { NotSent, type Destination } from './not-sent.ts'
import { originAt } from './origin.ts'

/** Throws `NotSent`. The script stays as it is unless a value has a space or a wildcard. */
export function withValuesQuoted(source: Source, place: Place, isAction = false): Source {
  const { variables = {} } = place
  const key = source.command === undefined ? 'clientCommand' : 'command'
  const fragile = Object.fromEntries(Object.entries(variables).filter(([, value]) => /[*?[]|\S\s+\S/.test(value)))
  const script = withVariables(source[key] ?? '', fragile, (value, slot) =>
    slot.isRemembered && needsQuotes(value, { ...slot, isAction, origin: originAt(place, slot) })
      ? `"${slot.placeholder}"`
      : slot.placeholder,
  )
  return { ...source, [key]: script }
}

function needsQuotes(value: string, at: Destination): boolean {
  const { before, after } = at
  if (!isUnquoted(before)) return false
  const isOwnWord = /(?:^|[\s;&|(`])$/.test(before) && /^(?:$|[\s;&|)<>`])/.test(after)
  if (!isOwnWord || !/\S\s+\S/.test(value)) return true
  const isList = /^(?:[^\s*?[]+\n)+[^\s*?[]+$|^[\d\s]+$/.test(value) || takesWords.test(before)
  // As one argument, `--force --all` would not be a name either.
  if (isList || at.origin.isNodeList || value.startsWith('-') || neverSplits.test(before) || !at.isAction) return false
  const advice = `Write "$${at.name}" for one, or $(echo "$${at.name}") for several`
  throw new NotSent(at, `has a space, so it may be one argument or several. ${advice}`)
}

/** A loop, `echo`, or the start of a command. */
const takesWords = /(?:\bfor \w+ in|\becho|\beval) [^\n;&|]*$|(?:^|[\n;&|(])\s*$/

/** The word of `case`, a here-string, or a test in double brackets. */
const neverSplits = /(?:(?:^|[\n;&|(])\s*case|<<<) +$|\[\[ [^\]\n`(]*$/

/** Whether a shell splits a variable that follows this text. It does not in a here-document or a sum. */
function isUnquoted(before: string): boolean {
  const open: string[] = []
  const signs = /\\.?|\$?\(\(?|<<-? *['"]?\w+|(?<!\S)#|[)"'\n]/gs
  let hereEnd = 0
  for (const { 0: sign, index } of before.matchAll(signs)) {
    const inner = open.at(-1)
    if (index < hereEnd) continue
    if (inner === "'" || inner === '#') {
      if (sign.endsWith(inner === '#' ? '\n' : "'")) open.pop()
    } else if (sign === '\\') return false
    else if (sign === '"' && inner === '"') open.pop()
    else if (inner === '"' && !sign.startsWith('$')) continue
    else if (sign.startsWith('<<')) hereEnd = endOfHereDocument(before, index, /\w+$/.exec(sign)?.[0] ?? '')
    else if (sign === ')') open.pop()
    else if (sign.endsWith('((')) open.push('((', '((')
    else if (/^(?:["'#]|\$?\()$/.test(sign)) open.push(sign)
  }
  return hereEnd <= before.length && [undefined, '(', '$('].includes(open.at(-1))
}

function endOfHereDocument(script: string, start: number, word: string): number {
  return start + (new RegExp(`\n\t*${word}\n`).exec(script.slice(start))?.index ?? Infinity)
}
