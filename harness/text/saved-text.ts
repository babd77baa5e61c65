// Recovers the original text from a file that someone saved, undoing encodings, line endings and an editor's
// typographic quotes, dashes and spaces.

/**
 * The possible texts of a file. There is one if it has a byte order mark, looks like UTF-16 or is valid UTF-8.
 * Otherwise there are three, most likely first: damaged UTF-8, GB18030 and Windows-1252. Throws a RangeError if
 * `encoding` is unknown.
 */
export function decodingsOf(bytes: Uint8Array, encoding?: string): string[] {
  return decoded(bytes, encoding).map(asPrinted)
}

/** The possible texts of a file, with its typographic quotes and dashes unchanged. */
export function decoded(bytes: Uint8Array, encoding?: string): [string, ...string[]] {
  const [likeliest, ...guesses] = encodingsOf(bytes, encoding)
  const decode = (name: string): string => new TextDecoder(name).decode(bytes)
  return [decode(likeliest), ...guesses.map(decode)]
}

function encodingsOf(bytes: Uint8Array, named: string | undefined): [string, ...string[]] {
  const marked = marks.find(({ mark }) => mark.every((byte, index) => bytes[index] === byte))?.encoding
  const sure = marked ?? named ?? utf16Of(bytes)
  if (sure !== undefined) return [sure]
  return isUtf8(bytes) ? ['utf-8'] : ['utf-8', 'gb18030', 'windows-1252']
}

const marks = [
  { mark: [0xef, 0xbb, 0xbf], encoding: 'utf-8' },
  { mark: [0xff, 0xfe], encoding: 'utf-16le' },
  { mark: [0xfe, 0xff], encoding: 'utf-16be' },
]

/** Detects UTF-16 without a byte order mark: spaces and line endings have a zero byte, always on the same side. */
function utf16Of(bytes: Uint8Array): string | undefined {
  const start = bytes.subarray(0, 4096)
  const even = start.filter((byte, index) => byte === 0 && index % 2 === 0).length
  const odd = start.filter((byte, index) => byte === 0 && index % 2 === 1).length
  if (Math.max(even, odd) < start.length / 10) return undefined
  if (odd > 4 * even) return 'utf-16le'
  return even > 4 * odd ? 'utf-16be' : undefined
}

function isUtf8(bytes: Uint8Array): boolean {
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes)
    return true
  } catch {
    return false
  }
}

/** Replaces typographic characters with ASCII. Products print them only inside names that a user chose. */
export function asPrinted(text: string): string {
  const lines = text.includes('\n') ? text : text.replaceAll('\r', '\n')
  const plain = lines
    .replace(/[\u00a0\u2000-\u200a\u202f\u3000]/g, ' ')
    .replace(/[\u00ad\u2010-\u2015\u2212]/g, '-')
    .replace(/[\u2018-\u201b]/g, "'")
    .replace(/[\u200b-\u200f\u2060\ufeff]/g, '')
  // If the text also has plain quotes, the typographic ones are content.
  return plain.includes('"') ? plain : plain.replace(/[\u201c-\u201f]/g, '"')
}
