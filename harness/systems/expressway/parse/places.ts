// Strips the prefixes that tools put before log records: a file name from `grep`, a line number, a log server's header.
import { endsOutput } from '../../transcripts/prompts.ts'
import type { Line } from '../../transcripts/transcript.ts'

/** Returns the lines as the peer wrote them. `stamp` is the pattern of a record's timestamp. */
export function withoutPlaces(lines: Line[], stamp: string): Line[] {
  // If there are several timestamps before the first field, the last is the record's own.
  const record = new RegExp(String.raw`^([^"=|]*)(${stamp} +[\w.:-]+(?: .*)?)$`)
  const found = ({ text }: Line): RegExpExecArray | null => (endsOutput(text.trim()) ? null : record.exec(text))
  const [, first = '', firstRecord = ''] = lines.map(found).find(each => each !== null) ?? []
  if (first.trim() === '') return lines
  // A log server's header precedes each record; a file name or line number precedes each line.
  const isHeader = new RegExp(`<\\d{1,3}>|${stamp}`).test(first) || isRfc5424(first, firstRecord)
  let place: RegExp | undefined
  return lines.flatMap(line => {
    const [, before, own = ''] = found(line) ?? []
    if (before !== undefined && kindOf(before) === kindOf(first)) {
      place = alike(before)
      return { ...line, text: isRfc5424(before, own) ? withPlainProcess(own) : own }
    }
    if (isHeader) return line
    // A line without a prefix comes from the search tool: a file name, or a separator between matches.
    return place?.test(line.text) ? { ...line, text: line.text.replace(place, '') } : []
  })
}

/** The shape of a prefix. `expc01.log:12:` and `expc02.log:3407:` have the same one. */
function kindOf(place: string): string {
  return place
    .trim()
    .replaceAll(/[^\s:<>]+/g, 'word')
    .replaceAll(/\s+/g, ' ')
}

/** Matches the same prefix on nearby lines, where `grep -C` prints a dash instead of the colon. */
function alike(place: string): RegExp {
  const source = place
    .trim()
    .replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`)
    .replaceAll(/\d+/g, String.raw`\d+`)
    .replaceAll(':', '[:-]')
    .replaceAll(/\s+/g, String.raw`\s+`)
  return new RegExp(String.raw`^\s*${source} ?`)
}

/** Time, host, process, its id, the message's id, structured data. */
const rfc5424Header = /^(\S+ \S+) ([^\s"]*[^\s":]) ([^\s"]+) [^\s"]+ (?:-|(?:\[[^\]]*\])+)(?= |$)/

/** The version, 1, precedes the timestamp. A log server may have stored it without the priority, `<134>`. */
function isRfc5424(before: string, record: string): boolean {
  return /(?:^|[\s:>])1 *$/.test(before) && rfc5424Header.test(record)
}

/** RFC 5424 has `tvcs 4711 - -` where others have `tvcs[4711]:`. */
function withPlainProcess(record: string): string {
  return record.replace(
    rfc5424Header,
    (_, head: string, name: string, id: string) => `${head} ${name === '-' ? '' : name}${id === '-' ? '' : `[${id}]`}:`,
  )
}
