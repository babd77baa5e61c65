// Reads the lines of a history file piece by piece, because the whole text may not fit in memory beside its events.
import { closeSync, fstatSync, openSync, readFileSync, readSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'

const pieceBytes = 64 * 1024

/**
 * The lines of a file, which may be gzipped, as `split` gives them: the last is the text after the last line break.
 * Unless `after` is 0, it skips from the end of the first line to that byte offset.
 */
export function* linesOf(path: string, after: number): Generator<string> {
  using file = open(path)
  if (after > 0) yield linesFrom(file, 0).next().value ?? ''
  yield* linesFrom(file, after)
}

/** The text after the last line break. */
export function lastLineOf(path: string): string {
  using file = open(path)
  for (let offset = file.size - pieceBytes; offset > -pieceBytes; offset -= pieceBytes) {
    const from = Math.max(offset, 0)
    const end = file.at(from).lastIndexOf('\n')
    if (end >= 0) return linesFrom(file, from + end + 1).next().value ?? ''
  }
  return linesFrom(file, 0).next().value ?? ''
}

interface Pieces extends Disposable {
  size: number
  /** The bytes at this offset; empty at the end. */
  at(offset: number): Buffer
}

function* linesFrom(file: Pieces, from: number): Generator<string, undefined> {
  let unfinished: Buffer[] = []
  for (let offset = from, piece; (piece = file.at(offset)).length > 0; offset += piece.length) {
    const end = piece.lastIndexOf('\n')
    if (end >= 0) {
      yield* Buffer.concat([...unfinished, piece.subarray(0, end)])
        .toString()
        .split('\n')
      unfinished = []
    }
    unfinished.push(piece.subarray(end + 1))
  }
  yield Buffer.concat(unfinished).toString()
}

function open(path: string): Pieces {
  const descriptor = openSync(path, 'r')
  const stats = fstatSync(descriptor)
  const at = (offset: number): Buffer => {
    const piece = Buffer.allocUnsafe(pieceBytes)
    return piece.subarray(0, readSync(descriptor, piece, 0, pieceBytes, offset))
  }
  const file = { size: stats.size, at, [Symbol.dispose]: () => closeSync(descriptor) }
  // A pipe has no offsets.
  if (stats.isFile() && !isGzip(at(0))) return file
  using _ = file
  return inMemory(readFileSync(descriptor))
}

function inMemory(saved: Buffer): Pieces {
  const bytes = isGzip(saved) ? gunzipSync(saved) : saved
  return {
    size: bytes.length,
    at: offset => bytes.subarray(offset, offset + pieceBytes),
    [Symbol.dispose]: () => undefined,
  }
}

/** Detects gzip by its magic number, not by the file name. */
function isGzip(bytes: Buffer): boolean {
  return bytes[0] === 0x1f && bytes[1] === 0x8b
}
