// Recognizes the log messages that a device writes to its terminals at any moment, also in the middle of a line.
import { logCommand } from '../../text/word-lists.ts'
import type { Shown } from './screen.ts'

const month = '(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)'
const date = String.raw`(?:(?:\d{4} )?${month} +\d\d?(?: \d{4})? |\d{4}[-/]\d\d[-/]\d\d[T ])`
const clock = String.raw`\d\d:\d\d:\d\d(?:[.,:]\d+)?(?:Z|[+-]\d\d:?\d\d)?`
/** Cisco's `%LINK-3-UPDOWN:`, Huawei's `%%01IFNET/4/LINK_STATE(l)[0]:` and H3C's `IFNET/3/PHY_UPDOWN:` */
const tag = String.raw`(?:%[A-Z][\w-]{0,40}-[0-7]-\w+ ?:|(?:%%\d\d|\b)[A-Z]{2,20}/[0-7]/[A-Za-z][\w()[\]]+:)`
const severity = '(?:DEBUG|INFO|NOTICE|WARN|WARNING|ERROR|CRIT|CRITICAL|ALERT)'

const anywhere = new RegExp(String.raw`(?:^\d+: )?(?:[*.%]?${date}?${clock}:? (?:\S+ ){0,3}?)?${tag}`)
/** Further right, these forms may be values, as after `Last failover:`. */
const atStart = new RegExp(
  String.raw`^\s*(?:(?:<\d+>|[*[])?${date}${clock}\]?:? (?:\S+ )?(?:[A-Za-z][\w./-]*(?:\[\d+\])?: |\[?${severity}\b)|` +
    String.raw`\[ *\d+\.\d{6}\] |(?:Broadcast message|Message) from \S+@)`,
)

/** The part of the line before a log message, or undefined if it has none. */
export function beforeLogMessage(line: string): string | undefined {
  const at = atStart.test(line) ? 0 : line.search(anywhere)
  return at < 0 ? undefined : line.slice(0, at)
}

/** Whether it is a log message of the level warning or worse. A link that goes up or down is logged at such levels. */
export function isAlarming(line: string): boolean {
  const isSevere = /[A-Z][-/][0-4][-/][A-Z]|\b(?:WARN|WARNING|ERROR|CRIT|CRITICAL|ALERT)\b/.test(line)
  return isSevere && beforeLogMessage(line) !== undefined && !/UPDOWN|(?:LINK|IF)_STATE/.test(line)
}

/** The screen as it was before the log messages at its end, which push the cursor off a prompt or a question. */
export function beforeLastMessages(shown: Shown): Shown {
  const all = [...shown.lines, shown.last]
  const at = all.findLastIndex(line => (beforeLogMessage(line) ?? line).trim() !== '')
  const line = all[at]
  if (line === undefined || all.slice(at).every(one => beforeLogMessage(one) === undefined)) return shown
  return { lines: all.slice(0, at), last: beforeLogMessage(line) ?? line }
}

/** A message on its own line may also have cut a word in two. `mendsWords` assumes that it has, if the halves fit. */
export function withoutLogMessages(lines: readonly string[], { mendsWords = false } = {}): string[] {
  const kept: string[] = []
  let cut: 'surely' | 'perhaps' | undefined
  for (const line of lines) {
    const before = beforeLogMessage(line)
    if (before?.trim() === '') {
      if (kept.at(-1) === '') kept.pop()
      else cut ??= 'perhaps'
      continue
    }
    const goesOn = cut === 'surely' || (cut && mendsWords && halves.test(`${kept.at(-1) ?? ''}\n${line}`))
    kept.push(`${goesOn ? (kept.pop() ?? '') : ''}${before ?? line}`)
    cut = before === undefined ? undefined : 'surely'
  }
  return kept
}

/** A capital starts a new line, unless it is one of several. */
const halves = /.\n\P{Lu}|\P{Ll}\n\p{Lu}(?!\p{Ll})| \n/u

/** Whether log messages are what the command is meant to print. */
export function asksForLog(command: string): boolean {
  return logCommand.test(command)
}
