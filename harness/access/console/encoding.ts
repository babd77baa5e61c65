// Converts between text and the bytes of a console's encoding.
import iconv from 'iconv-lite'
import type { Answer } from './answers.ts'

/**
 * Like a browser, iconv-lite takes these names for Windows code pages. Those have printable characters where a terminal
 * has control codes, such as the one that starts a colour.
 */
const standards = {
  cp20127: /^(us)?ascii$/,
  cp28591: /^(iso88591|(csiso)?latin1|l1|isoir100|(cp|ibm)819)$/,
  cp28599: /^(iso88599|(csiso)?latin5|l5|isoir148|turkish8?)$/,
}

/** iconv-lite decodes these parts of an encoding, but does not encode them. */
const extensions: Extension[] = [
  // JIS X 0212. iconv-lite would put some of its characters in Microsoft's rows, which Unix programs do not have.
  { table: 'eucjp', prefix: [0x8f], firstRow: 0xa1, lastRow: 0xfe, isUsual: () => true },
  // HKSCS. If a character is also in Big5 itself, that code is the usual one.
  {
    table: 'big5',
    prefix: [],
    firstRow: 0x87,
    lastRow: 0xa0,
    isUsual: (text, code) => !losslessly(text, 'big5') && !hkscsDuplicates.includes(code.readUint16BE()),
  },
]

/** HKSCS has two codes for these ten characters, and glibc accepts only the other one. */
const hkscsDuplicates = [0x8fcc, 0x9244, 0x92c8, 0x9644, 0x96ed, 0x9f66, 0x9fd8, 0xa063, 0xa0d5, 0xa0e4]

interface Extension {
  table: string
  /** a code is this prefix, its row and one more byte */
  prefix: number[]
  firstRow: number
  lastRow: number
  isUsual: (text: string, code: Buffer) => boolean
}

const knownCodes = new Map<Extension, Map<string, Buffer>>()

export function decoderFor(encoding: string): { write(bytes: Buffer): string } {
  return iconv.getDecoder(tableOf(encoding))
}

/** Returns nothing if the encoding lacks one of the characters. */
export function encoded(text: string, encoding: string): Buffer | undefined {
  const table = tableOf(encoding)
  // All names of an encoding give the same codec.
  const extension = extensions.find(one => iconv.getCodec(one.table) === iconv.getCodec(table))
  if (!extension) return losslessly(text, table)
  const codes = knownCodes.getOrInsertComputed(extension, codesOf)
  // HKSCS has one code for some pairs of a letter and an accent.
  const parts = charactersOf(text).map(part => codes.get(part) ?? losslessly(part, table))
  return parts.every(part => part !== undefined) ? Buffer.concat(parts) : undefined
}

/**
 * Names the first character that the encoding lacks, if there is one. It leaves out a secret, and the answer to a
 * question that this console could not show.
 */
export function sayLackingCharacter(command: string, answers: Answer[], encoding = 'utf8'): string | undefined {
  const needed = answers.filter(({ question, isSecret }) => !isSecret && encoded(question, encoding))
  const text = [command, ...needed.map(answer => answer.text)].join('\n')
  if (encoded(text, encoding)) return undefined
  const lacking = charactersOf(text).find(character => !encoded(character, encoding))
  return `the console's encoding ${encoding} lacks ${JSON.stringify(lacking)}`
}

/** Each with its accents. */
function charactersOf(text: string): string[] {
  return text.split(/(?!\p{M})/u)
}

function tableOf(encoding: string): string {
  const name = encoding.toLowerCase().replaceAll(/:\d{4}$|[^\da-z]/g, '')
  return Object.entries(standards).find(([, names]) => names.test(name))?.[0] ?? encoding
}

function losslessly(text: string, table: string): Buffer | undefined {
  const bytes = iconv.encode(text, table)
  return iconv.decode(bytes, table) === text ? bytes : undefined
}

function codesOf({ table, prefix, firstRow, lastRow, isUsual }: Extension): Map<string, Buffer> {
  const codes = new Map<string, Buffer>()
  for (let row = firstRow; row <= lastRow; row += 1)
    for (let cell = 0x40; cell <= 0xfe; cell += 1) {
      const code = Buffer.from([...prefix, row, cell])
      const text = iconv.decode(code, table)
      if (!text.includes('\uFFFD') && isUsual(text, code)) codes.set(text, code)
    }
  return codes
}
