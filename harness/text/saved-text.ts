// A file as people save it, back to the text that was printed or typed: encodings, line ends, and what editors make of
// plain quotes, dashes and blanks.

/**
 * The text of a file, as far as it can be told: one reading where the file has a mark, looks like UTF-16 or is UTF-8.
 * Else several, the likeliest first: UTF-8 with some bytes that are none, then what Windows writes in China and in the
 * West. Throws RangeError for a named encoding that is not known.
 */
export function decodingsOf(bytes: Uint8Array, encoding?: string): string[] {
  return decoded(bytes, encoding).map(asPrinted)
}

/** The same, as it was saved: with the quotes and dashes that it has. */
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

/** Without a mark, blanks and line ends still have their zero on the one side or the other. */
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

/** Plain text alone: no product prints these characters itself, save in a name that somebody gave: there the plain one stands, too. */
export function asPrinted(text: string): string {
  const lines = text.includes('\n') ? text : text.replaceAll('\r', '\n')
  const plain = lines
    .replace(/[\u00a0\u2000-\u200a\u202f\u3000]/g, ' ')
    .replace(/[\u00ad\u2010-\u2015\u2212]/g, '-')
    .replace(/[\u2018-\u201b]/g, "'")
    .replace(/[\u200b-\u200f\u2060\ufeff]/g, '')
  // Beside plain quotes they are part of a text.
  return plain.includes('"') ? plain : plain.replace(/[\u201c-\u201f]/g, '"')
}
