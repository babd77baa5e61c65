// What a peer logs and where, how a line of it is read, what is bad news, and which errors are expected in any scenario.
import type { FatalLogPattern, Continuation, ExpectedLine, LogLine, ProductLog, RawLine } from '../../logs.ts'

/** `2020-08-12T14:57:43.353-05:00 expc01 replication: NAME="VALUE" …`: time, host, and a process where there is one. */
const record = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}(?:Z|[+-]\d\d:\d\d)) \S+ (?:([^"=]*?):? )?(\w[\w.-]*=".*)$/
/** Of every line another one: without them the same line again counts as one. */
const passing = / ?\b(?:UTCTime|PID|UUID)="[^"]*"/g

/** As syslog has them. */
const severities: Record<string, number> = { ERROR: 3, WARN: 4, INFO: 6, DEBUG: 7 }

function understand({ text }: RawLine): LogLine | Continuation {
  const [, time, process, said] = record.exec(text) ?? []
  if (time === undefined || said === undefined) return { goesOn: text }
  const level = /\bLevel="(\w+)"/.exec(said)?.[1] ?? ''
  return {
    wallMs: Date.parse(time),
    program: process || (/\bModule="([^"]*)"/.exec(said)?.[1] ?? 'unknown'),
    pid: null,
    priority: severities[level] ?? 6,
    text: said.replaceAll(passing, '').trim(),
  }
}

const badNews: FatalLogPattern[] = [
  {
    program: 'alarm|management',
    pattern: 'Event="Alarm Raised".*Severity="(?:emergency|alert|critical)"',
    why: 'an alarm that wants somebody at once',
    source: 'Administrator Guide, Alarm categories',
  },
]

const expected: ExpectedLine[] = [
  {
    program: String.raw`developer\.clusterdb\.cdb`,
    pattern: 'Detail="Inconsistent Database"',
    why: 'the database notes so each time that it loses a peer, and when it meets one again that went on without it',
  },
  {
    program: 'replication',
    pattern: 'Detail="Synchronisation failed"',
    why: 'the primary is away, or has just come back: the next cycle copies what is missing',
  },
]

export const productLog: ProductLog = {
  units: [],
  identifiers: [],
  files: ['/mnt/harddisk/log/messages', '/mnt/harddisk/log/developer_log'],
  understand,
  lists: { badNews, expected },
}
