// What a ZStack node logs of its high availability, how a line of it is read, what is bad news, and which errors are
// expected in any scenario, each with its reason.
import type { Target } from '../../target.ts'
import { wordingFor } from './words.ts'
import type { FatalLogPattern, ExpectedLine, LogLine, ProductLog, RawLine } from '../../logs.ts'

/** consul says the level of a line in its text (hashicorp/go-hclog); older versions write `[ERR]`. */
const levels: [RegExp, number][] = [
  [/\[ERR(?:OR)?\]/, 3],
  [/\[WARN\]/, 4],
]

/** By its file; of a name that is none of these the program is the file's own. */
const writers: [RegExp, string][] = [
  [/zstack-kvmagent/, 'zstack-kvmagent'],
  [/^\/var\/log\/z\//, 'zsha'],
]

/**
 * Lines of files are judged by bad news alone: the real agent logs an error for each request that it could not fulfil, and
 * nobody says which of them matter.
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
    // The agent answers a request that failed with its traceback, and logs it.
    program: '(?!(?:zstack-)?kvmagent$).*',
    pattern: String.raw`^Traceback \(most recent call last\):|^panic: |^fatal error: `,
    why: 'a program crashed',
    source: 'CPython, Lib/traceback.py; Go, runtime/panic.go',
  },
  {
    pattern: 'two copies of the management VM',
    why: 'two copies write one image',
    source: "the twin's z.py",
  },
  { pattern: 'No space left on device', why: 'the disk is full', source: 'strerror(ENOSPC)' },
]

const expected: ExpectedLine[] = [
  {
    program: 'consul',
    pattern: String.raw`\[ERR(?:OR)?\]`,
    why: 'a server that hears no leader, or cannot reach a member, says so at each attempt: what that means for the management VM is seen by its doors and by the nodes',
  },
  {
    program: 'z|z-fence',
    pattern: 'killed the management VM .*: its lease has ended',
    why: 'a node without a majority has to end its copy',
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
