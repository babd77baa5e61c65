// Parses `xConfiguration` output into a path and a value for each setting, in the console's order.
import { linesOf, NotUnderstood, quoted, trimmed } from '../../transcripts/transcript.ts'
import { valueOf } from './value.ts'

export interface Setting {
  /** `["Alternates", "Peer", "1", "Address"]` */
  path: string[]
  value: string
}

/** Throws NotUnderstood, also for a transcript that was cut off. */
export function parseXConfiguration(transcript: string): Setting[] {
  const lines = linesOf(transcript)
  const settings: Setting[] = []
  let ended = true
  for (const line of lines) {
    // A line without the star is not a setting, but for example an echoed command.
    if (!/^\s*\*c\b/i.test(line.text)) {
      ended ||= line.text.trim() === 'OK'
      continue
    }
    const { number, text } = trimmed(line)
    ended = /^\*c\/end$/i.test(text)
    if (ended) continue
    const [, path, printed = ''] = /^\*c xConfiguration (\S[^:]*):(?:\s+(.+))?$/i.exec(text) ?? []
    if (path === undefined) throw new NotUnderstood(number, `expected a setting and its value, not ${quoted(text)}`)
    settings.push({ path: path.trim().split(/\s+/), value: valueOf(printed, number) })
  }
  if (!ended) throw new NotUnderstood(lines.length, 'the transcript ends before *c/end')
  if (settings.length === 0)
    throw new NotUnderstood(1, 'expected a line like `*c xConfiguration H323 Mode: "On"`: there is none')
  return settings
}
