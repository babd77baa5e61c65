// Recognizes the messages by which a program says that it could not find out. They mean neither yes nor no.
import { displayed } from './displayed-text.ts'

const busy = [
  String.raw`\b(?:system|server|device|unit|cli|daemon|database|appliance|controller)` +
    String.raw`(?: is)?(?: currently| too)? busy\b(?!\s*[:=]|\s\d)`,
  String.raw`\b(?:try again|retry) (?:later|shortly|in a)\b|\bplease (?:wait and )?(?:try again|retry)\b`,
  String.raw`\banother (?:\w+ ){1,2}(?:is )?(?:already )?in progress\b|\blocked by another\b`,
  String.raw`\btoo many (?:clients|connections|sessions|requests)\b|\bmax number of clients reached\b`,
  '系统(?:正|繁)?忙|稍后(?:再|重)试|réessaye[rz] (?:plus tard|ultérieurement)|riprova(?:re)? più tardi|später erneut',
]

const refusedLogin = [
  String.raw`\b(?:permission|access)(?: is)? denied\b`,
  String.raw`\bauth(?:entic|oriz)ation (?:failed|failure|(?:is )?required)\b`,
  String.raw`\bnot (?:authori[sz]ed|logged in)\b|\blogin (?:failed|incorrect)\b|\bsession (?:has )?expired\b`,
  String.raw`\ba password is required\b|\bno password supplied\b|\b(?:NOAUTH|WRONGPASS)\b|\b401 unauthorized\b`,
  String.raw`\breturned error: 40[13]\b`,
]

const notRun = [
  String.raw`\bcommand not found\b|sh: (?:line )?\d+: .{1,200}: not found$`,
  String.raw`^(?:Killed|Segmentation fault)(?: \(core dumped\))?$`,
]

const noAnswer = new RegExp([...busy, ...refusedLogin, ...notRun].join('|'), 'i')

const counter = /[\s.:=|](?:\d+|yes|no|true|false)(?:$|[,;]|\s\s)/i
const countedEvent = new RegExp(`(?:${noAnswer.source})(?: attempts| count)?[\\s.:=|]*${counter.source}`, 'i')

/** Such a line comes with a good answer: psql prints one if `sudo -u postgres` starts it in /root. */
const warning = /^\W*warning\b|could not change directory|\.(?:bashrc|profile)\b/i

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
  return lines.find(line => noAnswer.test(line) && !warning.test(line) && !isCount(line))
}

/** From this exit code on, `timeout` or the shell reports that the command was killed or could not run. */
export const timedOut = 124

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
