// Turns a YAML file, however it was saved, into a parsed document, or says which line prevents that.
import { closeSync, openSync, readSync } from 'node:fs'
import { LineCounter, parseDocument, type Document } from 'yaml'
import { decoded } from '../../harness/text/saved-text.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { repairSyntax } from './repair-syntax.ts'

export interface YamlSource {
  document: Document
  /** What was parsed. It has the same lines as the file. */
  text: string
  /** The file's lines before their syntax was repaired. */
  typedLines: string[]
  lineAt(offset: number): number
}

/** Room for 99 nodes with long host keys, in UTF-16. */
export const sizeLimitBytes = 512 * 1024

export const quotingAdvice = "put it in quotes ('…'), or on the next line after `|`"

/** Never reads past the size limit, so a huge file or an endless pipe is refused at once. Throws ExitError 2. */
export function readLimited(path: string, limitBytes: number = sizeLimitBytes): Uint8Array {
  const buffer = Buffer.alloc(limitBytes + 1)
  let length = 0
  try {
    using cleanup = new DisposableStack()
    const file = cleanup.adopt(openSync(path, 'r'), closeSync)
    for (let read = -1; read !== 0 && length < buffer.length; length += read)
      read = readSync(file, buffer, length, buffer.length - length, null)
  } catch (cause) {
    throw new ExitError(exitCodes.usage, `${path} cannot be read: ${(cause as Error).message}`, { cause })
  }
  const limit = limitBytes < 2 ** 20 ? `${limitBytes / 1024} KiB` : `${limitBytes / 2 ** 20} MiB`
  if (length > limitBytes)
    throw new ExitError(exitCodes.usage, `${path} is larger than the limit of ${limit}. Is it the right file?`)
  return buffer.subarray(0, length)
}

/** Parses the file after repairing what editors do to YAML's syntax. Throws ExitError 2. */
export function parseSource(bytes: Uint8Array, path: string): YamlSource {
  const typedLines = linesOf(bytes, path)
  // A tab may stand for any of these widths; the first that gives valid YAML is taken.
  const [usual = 2, ...others] = typedLines.some(line => /^ *\t/.test(line)) ? [2, 4, 8] : [2]
  const first = parsed(repairSyntax(typedLines, usual), typedLines)
  const [error] = first.document.errors
  if (!error) return first
  for (const width of others) {
    const source = parsed(repairSyntax(typedLines, width), typedLines)
    if (source.document.errors.length === 0) return source
  }
  const line = first.lineAt(error.pos[0])
  if (error.code === 'MULTIPLE_DOCS')
    throw new ExitError(exitCodes.usage, `${path} has a second YAML document at line ${line}. Remove that \`---\`.`)
  throw new ExitError(
    exitCodes.usage,
    `${path} is not YAML: ${error.message.slice(0, 200)} at line ${line}\n` +
      `  If a command, pattern or text there contains punctuation, ${quotingAdvice}.`,
  )
}

/** Parses the file without any repair. Undefined if it is not valid YAML as it stands. */
export function parseAsTyped(bytes: Uint8Array, path: string): YamlSource | undefined {
  const typedLines = linesOf(bytes, path)
  const source = parsed(typedLines.join('\n'), typedLines)
  return source.document.errors.length === 0 ? source : undefined
}

function linesOf(bytes: Uint8Array, path: string): string[] {
  const lines = decoded(bytes)[0].split(/\r{0,2}\n|\r/)
  const damaged = lines.findIndex(line => line.replace(/(?:^|\s)#.*/, '').includes('\ufffd'))
  if (damaged < 0) return lines
  throw new ExitError(
    exitCodes.usage,
    `${path}, line ${damaged + 1}: the file is not in UTF-8: save it in that encoding`,
  )
}

function parsed(text: string, typedLines: string[]): YamlSource {
  const lineCounter = new LineCounter()
  // The library's search for duplicate keys takes quadratic time, so content.ts does it.
  const document = parseDocument(text, { lineCounter, schema: 'core', uniqueKeys: false, prettyErrors: false })
  return { document, text, typedLines, lineAt: offset => lineCounter.linePos(offset).line }
}
