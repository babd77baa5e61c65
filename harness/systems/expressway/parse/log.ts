// Parses a peer's log into records, keeping the log's own field names and values.
import { endsOutput } from '../../transcripts/prompts.ts'
import { linesOf, NotUnderstood, quoted, trimmed, type Line } from '../../transcripts/transcript.ts'
import { withoutPlaces } from './places.ts'

interface LogRecord {
  /** as printed: `2020-08-12T14:57:43.353-05:00`; a log server may have `Aug 12 14:57:43` */
  time: string
  host: string
  /** the text before the first field, such as `httpd[15060]: web`; empty for the cluster database */
  process: string
  /**
   * In log order; a name may repeat. Text between fields has the name '', and a SIP or HTTP message has its own name,
   * such as `SIPMSG`.
   */
  fields: [name: string, value: string][]
}

/** Throws NotUnderstood, also for a log that was cut off in a record. */
export function parseLog(transcript: string): LogRecord[] {
  const lines = withoutPlaces(linesOf(transcript), stamp)
  const entries = flows(lines) ? entriesInFlow(lines) : entriesIn(lines)
  const last = entries.at(-1)
  if (!last) throw new NotUnderstood(1, 'expected records that begin with a time and a host: there is none')
  // No record ends with a space, so another field was cut off.
  if (!/[\n\r]$/.test(transcript) && (!/["|]$/.test(last.text) || /["|] +$/.test(transcript)))
    throw new NotUnderstood(last.number, `the transcript ends in the record ${quoted(last.text)}`)
  return entries.map(readEntry)
}

/** The product's timestamp, or that of the older syslog format. */
const stamp = String.raw`(?:\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:[.,]\d+)?(?:Z|[+-]\d\d:?\d\d)|[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d)`
const entry = new RegExp(String.raw`^(${stamp}) +([\w.:-]+)(?: +([^]*))?$`)

/** A record can span several lines, as a SIP or HTTP message does. */
function entriesIn(lines: Line[]): Line[] {
  const entries: Line[][] = []
  for (const line of lines)
    if (entry.test(line.text.trim())) entries.push([line])
    else entries.at(-1)?.push(line)
  return entries.map(([first = { number: 1, text: '' }, ...more]) => ({
    number: first.number,
    text: [first, ...more.slice(0, lengthOf(first, more))]
      .map(line => trimmed(line).text)
      .join('\n')
      .trim(),
  }))
}

/**
 * How many of the following lines belong to the record. A message between bars may contain anything. Outside it, a
 * prompt or the end of an answer ends the record.
 */
function lengthOf(first: Line, more: Line[]): number {
  const opens = [first, ...more].findIndex(({ text }, index, all) =>
    /(?:^|\s)[A-Z]+MSG:\s*\|/.test(`${text.trim()}\n${all[index + 1]?.text.trim() ?? ''}`),
  )
  const closes =
    opens < 0 ? -1 : more.findLastIndex(({ text }, index) => index >= opens && text.trimEnd().endsWith('|'))
  const ends = more.findIndex(({ text }, index) => index > closes && (text.trim() === 'OK' || endsOutput(text.trim())))
  return ends < 0 ? more.length : ends
}

/** Whether records start in the middle of lines, as in a log that was copied from a document. */
function flows(lines: Line[]): boolean {
  const host = lines.map(({ text }) => entry.exec(text.trim())?.[2]).find(host => host !== undefined)
  return host !== undefined && lines.some(({ text }) => new RegExp(`\\S ${stamp} ${host} `).test(text))
}

/** Such text wraps at spaces and after hyphens. */
function entriesInFlow(lines: Line[]): Line[] {
  let flow = ''
  const starts: { offset: number; number: number }[] = []
  for (const { number, text } of lines.map(trimmed)) {
    if (text === '') continue
    starts.push({ offset: flow.length, number })
    flow += /\S-$/.test(text) ? text : `${text} `
  }
  return Array.from(flow.matchAll(new RegExp(`${stamp} .*?(?= ${stamp} |$)`, 'g')), ({ index, 0: text }) => ({
    number: starts.findLast(({ offset }) => offset <= index)?.number ?? 1,
    text: text.trim(),
  }))
}

const message = /(?:^|\s)([A-Z]+MSG):\s*\|([^]*)$/

/** A record directly after a closing quote or bar, as when files without a final newline are concatenated. */
const joinedRecord = new RegExp(
  String.raw`(?:(?<!=\s?)"|="[^"]*="|^\s*\|)(?:<\d{1,3}>)?(?:1 )?(${stamp} +[\w.:-]+) `,
  'm',
)

function requireOneRecord({ number, text }: Line): void {
  const joined = joinedRecord.exec(text)
  if (!joined) return
  const linesBefore = text.slice(0, joined.index + joined[0].length).split('\n').length - 1
  throw new NotUnderstood(
    number + linesBefore,
    `the record ${quoted(joined[1] ?? '')} begins inside another one: put a line break before it`,
  )
}

function readEntry({ number, text }: Line): LogRecord {
  requireOneRecord({ number, text })
  const [, time = '', host = '', rest = ''] = entry.exec(text) ?? []
  const [matched = '', kind, body = ''] = message.exec(rest) ?? []
  const said = rest.slice(0, rest.length - matched.length)
  const fields: LogRecord['fields'] = []
  const begins = /(?<![\w.-])([A-Za-z][\w.-]*)=\s?"/g
  let process: string | undefined
  let end = 0
  for (let field = begins.exec(said); field; field = begins.exec(said)) {
    between(said.slice(end, field.index))
    end = closingQuote(said, begins.lastIndex)
    if (end < 0) throw new NotUnderstood(number, `a value is not closed: ${quoted(said.slice(field.index))}`)
    fields.push([field[1] ?? '', said.slice(begins.lastIndex, end)])
    end = begins.lastIndex = end + 1
  }
  between(said.slice(end))
  if (kind !== undefined) fields.push([kind, body.trimEnd().replace(/\s?\|$/, '')])
  return { time, host, process: process ?? '', fields }

  function between(text: string): void {
    const plain = withoutSeparators(text)
    if (process === undefined) process = plain
    else if (plain !== '') fields.push(['', plain])
  }
}

/**
 * Values may contain quotes: `Detail="<proxy timeout="0"/>"`. The closing one is followed by a separator or the end.
 */
function closingQuote(text: string, from: number): number {
  let quote = text.indexOf('"', from)
  while (quote >= 0 && /[^\s:,]/.test(text.charAt(quote + 1))) {
    const inner = text.indexOf('"', quote + 1)
    quote = inner < 0 ? inner : text.indexOf('"', inner + 1)
  }
  return quote
}

/** Trims spaces, colons and commas. */
function withoutSeparators(text: string): string {
  let end = text.length
  while (/[\s:,]/.test(text.charAt(end - 1))) end -= 1
  return text.slice(0, end).replace(/^[\s:,]+/, '')
}
