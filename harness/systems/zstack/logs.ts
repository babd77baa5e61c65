// Where a ZStack node logs, how its lines are parsed, which lines are fatal, and which errors are expected.
import type { Target } from '../../target/target.ts'
import { wordingFor } from './labels.ts'
import type { FatalLogPattern, ExpectedLine, LogLine, ProductLog, RawLine } from '../../logs.ts'

/** Consul puts the log level in the text (hashicorp/go-hclog). Older versions write `[ERR]`. */
const levels: [RegExp, number][] = [
  [/\[ERR(?:OR)?\]/, 3],
  [/\[WARN\]/, 4],
]

/** The program that writes each log file. */
const writers: [RegExp, string][] = [
  [/zstack-kvmagent/, 'zstack-kvmagent'],
  [/^\/var\/log\/z\//, 'zsha'],
]

/**
 * Lines from log files fail a run only if they match a fatal pattern. The real agent logs an error for every failed
 * request, and no document says which of them matter.
 */
function understand({ log, text, wallMs, identifier, unit, pid, priority }: RawLine): LogLine {
  const writer = writers.find(([path]) => path.test(log))?.[1]
  if (writer) return { wallMs, program: writer, pid, priority: 6, text: text.trim() }
  const program = unit?.replace(/\.service$/, '') ?? identifier ?? 'unknown'
  const level = program === 'consul' ? levels.find(([pattern]) => pattern.test(text))?.[1] : undefined
  return { wallMs, program, pid, priority: level ?? priority ?? 6, text: text.trim() }
}

const badNews: FatalLogPattern[] = [
  {
    // The agent logs a traceback for every failed request, so a traceback there is not a crash.
    program: '(?!(?:zstack-)?kvmagent$).*',
    pattern: String.raw`^Traceback \(most recent call last\):|^panic: |^fatal error: `,
    why: 'a program crashed',
    source: 'CPython, Lib/traceback.py; Go, runtime/panic.go',
  },
  {
    pattern: 'two copies of the management VM',
    why: 'two copies of the management VM write to one image',
    source: "the twin's z.py",
  },
  { pattern: 'No space left on device', why: 'the disk is full', source: 'strerror(ENOSPC)' },
]

const expected: ExpectedLine[] = [
  {
    program: 'consul',
    pattern: String.raw`\[ERR(?:OR)?\]`,
    why: 'consul logs an error on every attempt to reach a missing leader or member; other checks cover the effect on the management VM',
  },
  {
    program: 'z|z-fence',
    pattern: 'killed the management VM .*: its lease has ended',
    why: 'a node without quorum must stop its copy of the VM',
  },
]

export function productLog(target: Pick<Target, 'words'>): ProductLog {
  const { haLogs, agentLog } = wordingFor(target)
  return {
    units: ['consul.service', 'z.service', 'z-fence.service', 'kvmagent.service', 'zstack-kvmagent.service'],
    identifiers: ['systemd-journald', 'systemd-coredump'],
    files: [haLogs[0], agentLog[0]],
    understand,
    lists: { badNews, expected },
  }
}
