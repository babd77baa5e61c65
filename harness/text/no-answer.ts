// Recognizes the messages by which a program says that it could not find out. They mean neither yes nor no.
import { displayed } from './displayed-text.ts'
import { busy, counted, counter, harmlessWarning, notRun, refusedLogin } from './word-lists.ts'

const noAnswer = new RegExp([...busy, ...refusedLogin, ...notRun].join('|'), 'i')

const countedEvent = new RegExp(`(?:${noAnswer.source})(?:${counted})?[\\s.:=|]*${counter.source}`, 'i')

/** In a longer output, such words are more likely the content of a log or a table. */
const mostLines = 5

/** The line that says that the program is busy, has refused the login, is not installed, or was killed. */
export function noAnswerIn(output: string): string | undefined {
  const lines = displayed(output)
    .split('\n')
    .flatMap(line => line.trim() || [])
  if (lines.length > mostLines) return undefined
  // By itself, `Login failed: 1045` gives an error code. Among other counters, it is one of them.
  const hasCounters = lines.some(line => counter.test(line) && !noAnswer.test(line))
  const isCount = (line: string): boolean => countedEvent.test(line) && (hasCounters || !/[1-9]/.test(line))
  return lines.find(line => noAnswer.test(line) && !harmlessWarning.test(line) && !isCount(line))
}

/** From this exit code on, `timeout` or the shell reports that the command was killed or could not run. */
export const timedOut = 124
/** 128 + SIGKILL */
export const killedExitCode = 137

/** The answer of a plain shell command, or null if it could not find out. `code` is null if it was killed. */
export function answerOfExit({
  code,
  stdout,
  stderr,
}: {
  code: number | null
  stdout: string
  stderr: string
}): boolean | null {
  return code === null || code >= timedOut || (noAnswerIn(stdout) ?? noAnswerIn(stderr)) !== undefined
    ? null
    : code === 0
}
