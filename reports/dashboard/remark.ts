// Validates a comment that a viewer posts from the dashboard.
import { severities, type RemarkEvent } from '../../harness/history/history.ts'
import { oneLine, plain } from '../redact.ts'

const longest = { who: 80, text: 1000 }

/** Returns the event, or an error message. */
export function readRemark(body: string): RemarkEvent | string {
  let sent: Partial<Record<keyof RemarkEvent, unknown>> | null
  try {
    sent = JSON.parse(body) as typeof sent
  } catch {
    return 'the comment is not valid JSON'
  }
  const { t, who, text, severity } = sent ?? {}
  if (typeof who !== 'string' || oneLine(who) === '') return 'enter your name'
  if (typeof text !== 'string' || plain(text).trim() === '') return 'enter a comment'
  if (who.length > longest.who || text.length > longest.text)
    return `a name can have at most ${longest.who} characters, and a comment at most ${longest.text}`
  const known = severities.find(one => one === severity)
  if (severity !== undefined && known === undefined) return `the severity must be one of: ${severities.join(', ')}`
  return {
    t: typeof t === 'number' && Number.isFinite(t) ? t : Infinity,
    type: 'remark',
    who: oneLine(who),
    text: plain(text).trim(),
    ...(known ? { severity: known } : {}),
  }
}
