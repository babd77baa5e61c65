// Turns the output of an `inSync` item into lines that can be compared and shown, and shows how two of them differ.
import { createHash, createHmac, randomBytes } from 'node:crypto'
import { diff } from 'node:util'
import { withoutSecrets } from '../text/secrets-in-text.ts'
import type { SyncedItem } from './keys.ts'
import type { Output } from './output.ts'
import { lineFilter, type Place } from './placeholders.ts'
import { quoted } from './text.ts'
import { displayed } from '../text/displayed-text.ts'
import { problemIn } from './conditions.ts'

/** A diff needs memory for the square of this. */
const mostLines = 2000

const hashIt = 'pipe it through sha256sum'

/** `cat missing | sha256sum` exits 0, and prints the same on every node. */
const digestsOfNothing = ['md5', 'sha1', 'sha256', 'sha512'].map(kind => createHash(kind).digest('hex'))

/**
 * The lines to compare, or why there are none. A line with a secret is masked and gets a digest, so that it still
 * differs if the secret does. `redacted` removes the secrets that the target file refers to.
 */
export function linesOf(
  item: SyncedItem,
  output: Output,
  { place, redacted, unmasked }: { place: Place; redacted(text: string): string; unmasked?: true },
): { lines: string[] } | { problem: string } {
  const [{ expect, confidential = false }, { text, masked = text, errors = '' }] = [item, output]
  const shownErrors = confidential ? '' : withoutSecrets(redacted(errors)).trim()
  const problem = problemIn({ expect }, output, { place, shown: shownErrors, nodes: [] })
  if (problem !== undefined) return { problem }
  const said = shownErrors && `: ${quoted(shownErrors)}`
  if (text.includes('\0')) return { problem: `gave something that is not text: ${hashIt}` }
  if (isChecksumOfNothing(text)) return { problem: `gave the checksum of empty input${said}` }
  const isKept = lineFilter(item, place)
  const all = displayed(text).split('\n')
  // Some secrets are recognized by the lines around them.
  const safe = withoutSecrets(redacted(displayed(masked))).split('\n')
  const isSecret = confidential || safe.length !== all.length
  const lines = all.flatMap((line, index) => {
    if (line.trim() === '' || !isKept(line)) return []
    const shown = isSecret ? '…' : safe[index] || '…'
    return unmasked || shown === line ? line : `${shown} (digest ${digestOf(line)})`
  })
  if (lines.length > mostLines) return { problem: `gave more than ${mostLines} lines: ${hashIt}` }
  return lines.length > 0 ? { lines } : { problem: `gave no line to compare${said}` }
}

/** New for each process, so that nobody can guess a short secret from its digest. */
const digestKey = randomBytes(32)

export function digestOf(text: string): string {
  return createHmac('sha256', digestKey).update(text).digest('hex').slice(0, 16)
}

/** The lines that only `from` has, after `-`, and those that only `to` has, after `+`. */
export function changesBetween(from: string[], to: string[]): string[] {
  return diff(from, to).flatMap(([side, line]) => (side === 0 ? [] : `${side > 0 ? '-' : '+'}${line}`))
}

/** One empty file among several is content. An empty pipe is not, and its checksum names no file. */
function isChecksumOfNothing(text: string): boolean {
  const lines = text.trim().split('\n')
  const empty = lines.filter(line => digestsOfNothing.some(hex => line.includes(hex)))
  return empty.length === lines.length || empty.some(line => /\(stdin\)|\s\*?-\s*$/.test(line))
}
