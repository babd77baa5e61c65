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

/** Whole lines of a file. Only the last block of a file may end without a line break. */
export interface Block {
  text: string
  /** Reads the same bytes again. */
  reread: () => string
}

/** Cuts a file, which may be gzipped, into blocks. The bytes of a gzipped file or a pipe stay in memory. */
export function* blocksOf(path: string): Generator<Block> {
  using file = open(path)
  let offset = 0
  for (const bytes of wholeLinesFrom(file, 0)) {
    yield { text: bytes.toString(), reread: rereader(path, file.kept, offset, bytes.length) }
    offset += bytes.length
  }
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
  /** all its bytes, if they cannot be read from the disk again */
  kept?: Buffer
  /** The bytes at this offset; empty at the end. */
  at(offset: number): Buffer
}

function* linesFrom(file: Pieces, from: number): Generator<string, undefined> {
  let last = ''
  for (const bytes of wholeLinesFrom(file, from)) {
    const lines = bytes.toString().split('\n')
    last = lines.pop() ?? ''
    yield* lines
  }
  yield last
}

function* wholeLinesFrom(file: Pieces, from: number): Generator<Buffer> {
  let unfinished: Buffer[] = []
  for (let offset = from, piece; (piece = file.at(offset)).length > 0; offset += piece.length) {
    const end = piece.lastIndexOf('\n') + 1
    if (end > 0) {
      yield Buffer.concat([...unfinished, piece.subarray(0, end)])
      unfinished = []
    }
    unfinished.push(piece.subarray(end))
  }
  yield Buffer.concat(unfinished)
}

function rereader(path: string, kept: Buffer | undefined, offset: number, length: number): () => string {
  return () => {
    if (kept) return kept.toString('utf8', offset, offset + length)
    const descriptor = openSync(path, 'r')
    try {
      const bytes = Buffer.allocUnsafe(length)
      return bytes.toString('utf8', 0, readSync(descriptor, bytes, 0, length, offset))
    } finally {
      closeSync(descriptor)
    }
  }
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
    kept: bytes,
    at: offset => bytes.subarray(offset, offset + pieceBytes),
    [Symbol.dispose]: () => undefined,
  }
}

/** Detects gzip by its magic number, not by the file name. */
function isGzip(bytes: Buffer): boolean {
  return bytes[0] === 0x1f && bytes[1] === 0x8b
}
