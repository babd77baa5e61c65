// Keeps secrets out of reports, and strips terminal escape sequences from text that comes from nodes.
import {
  appendFileSync,
  closeSync,
  copyFileSync,
  existsSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { blocksOf } from '../harness/history/lines.ts'
import { quote } from '../harness/access.ts'
import { escapeSequence } from '../harness/text/displayed-text.ts'

export const redacted = '[redacted]'

type Redact = (text: string) => string

/**
 * Replaces every secret, verbatim or encoded: percent-encoded, form-encoded, escaped for JSON or HTML, or in base64
 * (also inside a longer text, as in `Authorization: Basic`). Each line of a multi-line secret is replaced, too.
 */
export function redactor(secrets: string[], patternOf: (secret: string) => string = RegExp.escape): Redact {
  const forms = formsOf(secrets)
  if (forms.length === 0) return text => text
  const any = new RegExp([redacted, ...forms].map(form => patternOf(form)).join('|'), 'g')
  // Every line keeps its number, because evidence names its judged lines by that.
  return text => text.replace(any, found => redacted + found.replaceAll(/[^\n]/g, ''))
}

/** The longest first, so that a secret that contains another is replaced whole. */
function formsOf(secrets: string[]): string[] {
  const plainOnes = secrets
    .flatMap(secret => [secret, secret.trim(), ...linesOf(secret)])
    .filter(secret => secret !== '' && !secret.includes(redacted))
  const forms = plainOnes.flatMap(secret => [secret, ...encodings(secret), ...insideBase64(secret)])
  return [...new Set(forms)].sort((a, b) => b.length - a.length)
}

const shortestLine = 16

function linesOf(secret: string): string[] {
  return secret.includes('\n')
    ? secret.split(/\r?\n/).filter(line => line.length >= shortestLine && !line.startsWith('-----'))
    : []
}

function encodings(secret: string): string[] {
  const percent = encodeURIComponent(secret)
  return [
    percent,
    percent.replaceAll(/%[0-9A-F]{2}/g, code => code.toLowerCase()),
    percent.replaceAll('%20', '+'),
    new URLSearchParams({ s: secret }).toString().slice(2),
    ...[secret, quote(secret).slice(1, -1)].flatMap(text => [text, inJson(text), inJson(inJson(text))]),
    secret
      .replaceAll('&', '&amp;')
      .replaceAll('<', '&lt;')
      .replaceAll('>', '&gt;')
      .replaceAll('"', '&quot;')
      .replaceAll("'", '&#39;'),
    Buffer.from(secret).toString('hex'),
  ]
}

function inJson(text: string): string {
  return JSON.stringify(text).slice(1, -1)
}

const shortestInside = 6

/**
 * Base64 encodes three bytes at a time, so a secret inside a longer text looks different at each of three offsets.
 * Characters that also depend on the surrounding bytes are dropped: `user:` + `secret` → …c2VjcmV0
 */
function insideBase64(secret: string): string[] {
  const bytes = Buffer.from(secret)
  const whole = [bytes.toString('base64'), bytes.toString('base64url')]
  const inside = [0, 1, 2].flatMap(offset => {
    const padded = Buffer.concat([Buffer.alloc(offset), bytes])
    const first = Math.ceil((offset * 8) / 6)
    const last = Math.floor((padded.length * 8) / 6)
    return [padded.toString('base64').slice(first, last), padded.toString('base64url').slice(first, last)]
  })
  return [...whole, ...inside].filter(form => form.length >= shortestInside)
}

/**
 * Redacts the files of a run's folder in place, except for pictures. Binary files keep their length. The runs in
 * `retakes` may still be running, and redact their own folders.
 */
export function redactFolder(folder: string, secrets: string[]): void {
  const forms = formsOf(secrets).map(form => Buffer.from(form))
  if (forms.length === 0) return
  const redact = redactor(secrets)
  const any = new RegExp(forms.map(form => RegExp.escape(form.toString('latin1'))).join('|'))
  renameEvidence(join(folder, 'evidence'), redact)
  const longest = Math.max(...forms.map(({ length }) => length))
  const paths = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter(entry => entry.isFile())
    .map(entry => join(entry.parentPath, entry.name))
    .filter(path => !path.startsWith(join(folder, 'retakes/')) && !/\.(?:png|jpe?g|webp)$/.test(path))
  for (const path of paths) if (contains(path, any, longest)) redactFile(path, secrets, redact)
}

/** A file may be named after a node, and must keep the name by which the redacted history refers to it. */
function renameEvidence(folder: string, redact: Redact): void {
  for (const entry of existsSync(folder) ? readdirSync(folder, { withFileTypes: true }) : []) {
    const [path, name] = [join(folder, entry.name), redact(entry.name)]
    if (entry.isDirectory()) renameEvidence(path, redact)
    if (name !== entry.name) renameSync(path, join(folder, name))
  }
}

function redactFile(path: string, secrets: string[], redact: Redact): void {
  if (/\.jsonl?$/.test(path)) redactLines(path, redact)
  else {
    const content = readFileSync(path)
    writeFileSync(path, content.includes(0) ? redactBytes(content, secrets) : redact(content.toString('utf8')))
  }
}

const searchedBytes = 2 ** 16

/** Searches overlapping pieces, because a history may not fit in memory. A match has at most `longest` bytes. */
function contains(path: string, pattern: RegExp, longest: number): boolean {
  const piece = Buffer.allocUnsafe(searchedBytes + longest)
  const descriptor = openSync(path, 'r')
  try {
    for (let offset = 0, length; (length = readSync(descriptor, piece, 0, piece.length, offset)) > 0;) {
      if (pattern.test(piece.toString('latin1', 0, length))) return true
      offset += searchedBytes
    }
    return false
  } finally {
    closeSync(descriptor)
  }
}

/** The file is overwritten and not replaced, because a dashboard may have it open. */
function redactLines(path: string, redact: Redact): void {
  const copy = `${path}.redacted`
  try {
    writeFileSync(copy, '', { mode: statSync(path).mode })
    for (const { text } of blocksOf(path))
      appendFileSync(
        copy,
        text
          .split('\n')
          .map(line => redactLine(line, redact))
          .join('\n'),
      )
    copyFileSync(copy, path)
  } finally {
    rmSync(copy, { force: true })
  }
}

/** A field by which a run is judged again, with a word of Haywire's; or any other string, and a key's colon. */
const jsonStrings =
  /"(?:type|phase|verdict|result|outcome|ending|kind|probe|check|effect|system)": ?"[a-z-]+"|("[^"\\\n]*(?:\\.[^"\\\n]*)*")(:)?/g

/** Replaces only in the values that are strings, so that JSON keeps its structure whatever the secret is. */
export function redactJson(json: string, redact: Redact): string {
  return json.replace(jsonStrings, (found, text?: string, colon?: string) => {
    if (text === undefined || (colon && /^"\w+"$/.test(text))) return found
    try {
      return JSON.stringify(redact(JSON.parse(text) as string)) + (colon ?? '')
    } catch {
      return redact(found)
    }
  })
}

/** A killed writer may have left a line that ends inside a string. */
function redactLine(line: string, redact: Redact): string {
  const replaced = redact(line)
  if (replaced === line) return line
  return line.replace(jsonStrings, '').includes('"') ? replaced : redactJson(line, redact)
}

/** Returns a copy of the same length. */
export function redactBytes(bytes: Uint8Array, secrets: string[]): Buffer {
  const content = Buffer.from(bytes)
  for (const form of formsOf(secrets).map(text => Buffer.from(text))) {
    for (let at = content.indexOf(form); at >= 0; at = content.indexOf(form, at + form.length))
      content.fill('*', at, at + form.length)
  }
  return content
}

// The second form is the start of a sequence that does not end.
const sequences = new RegExp(`${escapeSequence}|\u001B[@-_]`, 'g')
// Leftovers of those sequences, other control characters, and bidirectional marks.
const controls = /(?![\t\n])[\p{Cc}\u200E\u200F\u202A-\u202E\u2066-\u2069\uFEFF]/gu
const halfCharacters = /[\uD800-\uDBFF](?![\uDC00-\uDFFF])|(?<![\uD800-\uDBFF])[\uDC00-\uDFFF]/g

/** Strips everything that a terminal would interpret. A carriage return becomes `\n`, so it cannot overwrite a line. */
export function plain(text: string): string {
  return text
    .replace(sequences, '')
    .replace(/\r+\n?/g, '\n')
    .replace(controls, '')
    .replace(halfCharacters, '\uFFFD')
}

/** For JSON, whose own escapes leave out some characters that a terminal interprets. */
export function withControlsEscaped(json: string): string {
  return json.replace(controls, control => `\\u${control.charCodeAt(0).toString(16).padStart(4, '0')}`)
}

/** Like `plain`, on one line: for titles, table cells and status lines. */
export function oneLine(text: string): string {
  return plain(text).replace(/\s+/g, ' ').trim()
}
