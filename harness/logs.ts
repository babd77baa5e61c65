// Describes a product's logs: where they are, which lines are fatal, and which errors are expected. A system supplies
// these lists, and the history stores them for the check.
import { UserPattern } from './text/user-pattern.ts'

/** Matches log lines. Both fields are regular expressions; `program`, if given, must match the entire name. */
export interface LogPattern {
  program?: string
  pattern: string
  why: string
}

/** A line that fails the run whatever the fault was. `why` explains what it means. */
export interface FatalLogPattern extends LogPattern {
  /** where the line comes from in the program's code or documentation */
  source: string
}

/** An error line that is known to be harmless. `why` explains the reason. */
export interface ExpectedLine extends LogPattern {
  /** The line is normally fatal, but this scenario's fault causes it. Only a scenario may set this. */
  excusesBadNews?: true
}

export interface LogLists {
  badNews: FatalLogPattern[]
  expected: ExpectedLine[]
}

/** One unparsed log line. A journal line has journald's fields; a line from a file has only its text. */
export interface RawLine {
  /** `journal`, or the file's path */
  log: string
  text: string
  /** wall-clock time in ms since 1970; null if it has to be parsed from the text */
  wallMs: number | null
  identifier: string | null
  unit: string | null
  pid: number | null
  /** 0 (emergency) to 7 (debug), as in syslog */
  priority: number | null
}

export interface LogLine {
  wallMs: number | null
  program: string
  pid: number | null
  priority: number
  text: string
}

/** A line that continues the previous one. */
export interface Continuation {
  goesOn: string
}

/** Where a product logs, and how its lines are read. */
export interface ProductLog {
  /** the systemd units whose lines are read, including systemd's own lines about them */
  units: string[]
  /** further journal identifiers to read */
  identifiers: string[]
  /** paths, which may contain `*`; one that is still missing at the end counts as unreadable */
  files: string[]
  /** present if a target names the logs, which then have to be looked for: the lists that only have candidates */
  optional?: ('units' | 'files')[]
  /** by name, the nodes that have these logs instead */
  ofNodes?: Record<string, Pick<ProductLog, 'units' | 'files'>>
  understand(line: RawLine): LogLine | Continuation
  lists: LogLists
}

/** A longer line is cut to this length, here and in logs.py. */
export const lineCharacters = 100_000

/** The syslog priority `err`. A line with this or a lower number counts as an error. */
export const errorPriority = 3

/** Kernel lines that are fatal on any node, because the machine or its file system is failing. */
const fatalKernelLines: FatalLogPattern[] = [
  {
    program: 'kernel',
    pattern:
      'Out of memory: Kill|Kernel panic|soft lockup|general protection fault|I/O error, dev (?!fd|sr)|EXT4-fs error|XFS .*[Cc]orruption',
    why: 'the kernel reported a serious error',
    source: 'Linux: mm/oom_kill.c, kernel/panic.c, kernel/watchdog.c, arch/x86/kernel/traps.c, block/blk-core.c, fs',
  },
]

/** The fatal pattern that the line matches, if any. */
export function fatalPatternIn(
  { badNews }: LogLists,
  line: { program: string; text: string },
): FatalLogPattern | undefined {
  return [...badNews, ...fatalKernelLines].find(pattern => matches(pattern, line))
}

const compiled = new Map<string, RegExp>()

/** Throws a SyntaxError if a pattern is not a valid regular expression. */
export function matches({ program, pattern }: LogPattern, line: { program: string; text: string }): boolean {
  return (
    (program === undefined || expressionOf(`^(?:${program})$`).test(line.program)) &&
    expressionOf(pattern).test(line.text)
  )
}

function expressionOf(pattern: string): RegExp {
  return compiled.getOrInsertComputed(pattern, () => new UserPattern(pattern))
}
