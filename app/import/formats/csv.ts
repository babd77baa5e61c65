// Reads a CSV file in the encodings and with the delimiters that spreadsheets save.
import { CsvError, parse } from 'csv-parse/sync'
import { decoded } from '../../../harness/text/saved-text.ts'
import { isHeading, looksLikeId } from '../headings.ts'
import { isTooLarge, mostRows, NotImportable, quoted, tidied, tooManyCells, type Note, type Table } from '../table.ts'

const delimiters = [',', ';', '\t', '|']
/** How far to look for the end of a row with line breaks outside quotes. */
const mostLinesOfRow = 30
const lenient = { relax_column_count: true, relax_quotes: true, record_delimiter: '\n' }

export function readCsv(bytes: Uint8Array, encoding: string | undefined, note: Note): Table {
  const saved = withLineFeeds(textIn(bytes, encoding, note))
  const [hint = '', stated] = /^"?sep=(.)"?\n/i.exec(saved) ?? []
  const text = withoutEmptyEnd(saved.slice(hint.length))
  const records = recordsIn(text, stated ?? delimiterOf(text))
  const lastFilled = Math.max(0, ...records.map(record => record.findLastIndex(Boolean)))
  if (isTooLarge(records.length, lastFilled + 1)) throw new NotImportable(`it ${tooManyCells}`)
  requireWholeCells(records)
  const rows = records.map((record, index) => ({
    place: `row ${index + 1}`,
    // `="5.10"` is how exports keep Excel from reading a number.
    cells: record.slice(0, lastFilled + 1).map(value => ({ text: tidied(value).replace(/^="([^"]*)"$/, '$1') })),
  }))
  return { place: 'the table', name: '1', rows }
}

function textIn(bytes: Uint8Array, encoding: string | undefined, note: Note): string {
  const [text, chinese, western] = decoded(bytes, encoding)
  if (text.includes('\0'))
    throw new NotImportable('it is no .xlsx or .docx file, and has NUL characters, which CSV may not. Check --encoding')
  if (chinese === undefined || western === undefined) return text
  // An accent and the letter after it are valid GBK too, but give only single Chinese characters.
  const inWords = chinese.match(/\P{ASCII}{2,}/gu)?.join('').length ?? 0
  const isChinese = !chinese.includes('\ufffd') && inWords > chinese.replace(/\p{ASCII}/gu, '').length * 0.7
  const [name, guess] = isChinese ? ['GBK', chinese] : ['Windows-1252', western]
  const sample = /\w{0,20}\P{ASCII}.{0,20}/u.exec(guess)?.[0] ?? ''
  note(`The file was read as ${name}. If ${quoted(sample)} looks wrong, use --encoding`)
  return guess
}

/** If the first row ends with a line feed, a carriage return by itself ends no row. Scripts leave it unquoted. */
function withLineFeeds(text: string): string {
  const endsWithFeed = /^(?:[^"\r\n]|"[^"]*")*\r*\n/.test(text.slice(0, 65_536))
  return text.replace(endsWithFeed ? /(?<!\r)\r+\n/g : /\r+\n?/g, '\n')
}

/** Excel also saves the empty rows that are formatted. */
function withoutEmptyEnd(text: string): string {
  let last = text.length - 1
  while (last >= 0 && /[\s,;|]/.test(text.charAt(last))) last--
  const end = text.indexOf('\n', last + 1)
  return end < 0 ? text : text.slice(0, end)
}

/** The one that gives the most known headings, or else the most rows of equal length. */
function delimiterOf(text: string): string {
  const tried = delimiters.map(delimiter => {
    const records = parse(text.slice(0, 65_536), { ...lenient, delimiter, skip_records_with_error: true, to: 100 })
    const split = records.filter(({ length }) => length > 1)
    const alike = [...Map.groupBy(split, ({ length }) => length).values()]
    return {
      delimiter,
      headings: Math.max(0, ...split.map(record => record.filter(isHeading).length)),
      rows: Math.max(0, ...alike.map(({ length }) => length)),
    }
  })
  return tried.toSorted((a, b) => b.headings - a.headings || b.rows - a.rows)[0]?.delimiter ?? ','
}

function recordsIn(text: string, delimiter: string): string[][] {
  const read = (options: object): string[][] => parse(text, { ...lenient, delimiter, to: mostRows + 1, ...options })
  try {
    return read({ relax_quotes: false, trim: delimiter !== '\t' })
  } catch (cause) {
    if (!(cause instanceof CsvError)) throw cause
    // A quote inside a text is harmless, but one that opens a cell and is never closed swallows the next rows.
    const records = cause.code === 'INVALID_OPENING_QUOTE' ? read({}) : undefined
    const row = records?.findIndex(record => record.some(value => /^".*\n/.test(value))) ?? Number(cause.records)
    if (records && row < 0) return records
    throw new NotImportable(`row ${row + 1} has a double quote that does not enclose its cell`)
  }
}

/** Throws if a delimiter or a line break seems to have split a cell. */
function requireWholeCells(records: string[][]): void {
  const header = records.findIndex(record => record.filter(isHeading).length > 1)
  const width = records[header]?.length ?? Infinity
  for (const [index, record] of records.entries()) {
    const refusal = (what: string): Error =>
      new NotImportable(`row ${index + 1} ${what}. Put its texts in straight double quotes (")`)
    if (record.some(value => /^\s*“[^“”"]*$/.test(value)))
      throw refusal('has a cell that opens a typographic quote and does not close it')
    if (record.some(isHeading)) continue
    if (record.slice(width).join('').trim() !== '') throw refusal('has more cells than there are headings')
    if (index > header && isBroken(records.slice(index, index + mostLinesOfRow), width))
      throw refusal('seems to continue on the next line')
  }
}

/** Whether the first lines are each too short, and together have exactly the cells of one row. */
function isBroken([first = [], ...rest]: string[][], width: number): boolean {
  if (first.length < 2 || first.length >= width || !first.at(-1)) return false
  let cells = first.length
  for (const line of rest) {
    if (!line[0] || looksLikeId(line[0]) || isHeading(line[0])) return false
    cells += line.length - 1
    if (cells >= width) return cells === width
  }
  return false
}
