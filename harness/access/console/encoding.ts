// Converts between text and the bytes of a console's encoding.
import iconv from 'iconv-lite'

/**
 * Like a browser, iconv-lite takes these names for Windows code pages. Those have printable characters where a terminal
 * has control codes, such as the one that starts a colour.
 */
const standards = {
  cp20127: /^(us)?ascii$/,
  cp28591: /^(iso88591|(csiso)?latin1|l1|isoir100|(cp|ibm)819)$/,
  cp28599: /^(iso88599|(csiso)?latin5|l5|isoir148|turkish8?)$/,
}

/** Also like a browser, it reads these parts of an encoding, but does not write them. */
const extensions: Record<string, () => Map<string, Buffer>> = {
  // JIS X 0212. iconv-lite would put some of its characters in Microsoft's rows, which Unix programs do not have.
  eucjp: () => new Map(charactersAt(codesOf([0x8f], 0xa1, 0xfe), 'eucjp')),
  // HKSCS. If a character is also in Big5 itself, that code is the usual one.
  big5: () => new Map(charactersAt(codesOf([], 0x87, 0xa0), 'big5').filter(([text]) => !exactly(text, 'big5'))),
}

export function decoderFor(encoding: string): { write(bytes: Buffer): string } {
  return iconv.getDecoder(tableOf(encoding))
}

/** Returns nothing if the encoding lacks one of the characters. */
export function encoded(text: string, encoding: string): Buffer | undefined {
  const table = tableOf(encoding)
  const extension = Object.entries(extensions).find(([name]) => iconv.getCodec(name) === iconv.getCodec(table))?.[1]
  if (!extension || !/\P{ASCII}/u.test(text)) return exactly(text, table)
  const codes = extension()
  // HKSCS has one code for some pairs of a letter and an accent.
  const parts = text.split(/(?!\p{M})/u).map(part => codes.get(part) ?? exactly(part, table))
  return parts.every(part => part !== undefined) ? Buffer.concat(parts) : undefined
}

function tableOf(encoding: string): string {
  const name = encoding.toLowerCase().replaceAll(/:\d{4}$|[^\da-z]/g, '')
  return Object.entries(standards).find(([, names]) => names.test(name))?.[0] ?? encoding
}

function exactly(text: string, table: string): Buffer | undefined {
  const bytes = iconv.encode(text, table)
  return iconv.decode(bytes, table) === text ? bytes : undefined
}

/** Every code in these rows, which are numbered by the byte after the prefix. */
function codesOf(prefix: number[], firstRow: number, lastRow: number): Buffer[] {
  return Array.from({ length: (lastRow - firstRow + 1) * 256 }, (_, index) =>
    Buffer.from([...prefix, firstRow + Math.floor(index / 256), index % 256]),
  )
}

/** In reverse, so that a map keeps the first code of a character that has two. */
function charactersAt(codes: Buffer[], table: string): [string, Buffer][] {
  return codes
    .map((code): [string, Buffer] => [iconv.decode(code, table), code])
    .filter(([text]) => !text.includes('\uFFFD'))
    .toReversed()
}
