// Where a peer's logs are, how to parse them, and which lines are fatal or expected in any scenario.
import type { FatalLogPattern, Continuation, ExpectedLine, LogLine, ProductLog, RawLine } from '../../logs.ts'

/** `2020-08-12T14:57:43.353-05:00 expc01 replication: NAME="VALUE" …`: time, host and an optional process. */
const record = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}(?:Z|[+-]\d\d:\d\d)) \S+ (?:([^"=]*?):? )?(\w[\w.-]*=".*)$/
/** Fields that differ in every line. They are removed so that repeats of a line can be counted. */
const volatile = / ?\b(?:UTCTime|PID|UUID)="[^"]*"/g

/** Syslog's priorities. */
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
    text: said.replaceAll(volatile, '').trim(),
  }
}

const badNews: FatalLogPattern[] = [
  {
    program: 'alarm|management',
    pattern: 'Event="Alarm Raised".*Severity="(?:emergency|alert|critical)"',
    why: 'an alarm that needs immediate attention',
    source: 'Administrator Guide, Alarm categories',
  },
]

const expected: ExpectedLine[] = [
  {
    program: String.raw`developer\.clusterdb\.cdb`,
    pattern: 'Detail="Inconsistent Database"',
    why: 'the database logs this whenever it loses a peer, or reconnects to one that kept running',
  },
  {
    program: 'replication',
    pattern: 'Detail="Synchronisation failed"',
    why: 'the primary is down or has just returned; the next cycle replicates what is missing',
  },
]

export const productLog: ProductLog = {
  units: [],
  identifiers: [],
  files: ['/mnt/harddisk/log/messages', '/mnt/harddisk/log/developer_log'],
  understand,
  lists: { badNews, expected },
}
