// Keeps the records that a command lists, such as crashes, in its value, although they look like stray log messages.
import { setTimeout as sleep } from 'node:timers/promises'
import { linesOf } from '../access/console/errors.ts'
import { beforeLogMessage } from '../access/console/log-lines.ts'
import { selected } from './conditions.ts'
import type { Source } from './keys.ts'
import { dependsOn } from './non-answers.ts'
import type { Output } from './output.ts'
import type { Place } from './placeholders.ts'

/** After this time, a new message has another timestamp. */
const clockTickMs = 1000

/** A stray message appears once, and a record in every reading. The judge itself tests the value of an `extract`. */
export async function withListedLogs(
  source: Source,
  place: Place,
  read: (source: Source) => Promise<Output>,
  signal: AbortSignal,
): Promise<Output> {
  const first = await read(source)
  const { text, failure, complaint, otherReadings = [] } = first
  if ((failure ?? complaint ?? source.extract) !== undefined) return first
  const logsIn = (printed: string): string[] =>
    linesOf(selected(printed, source, { place })).filter(
      line => beforeLogMessage(line) !== undefined && !text.includes(line),
    )
  const dropped = new Set(otherReadings.flatMap(other => logsIn(other.text)))
  if (dropped.size === 0) return first
  await sleep(clockTickMs, undefined, { signal })
  const second = await read({ ...source, exitCode: 'any' })
  const again = new Set(logsIn(second.text))
  if (second.failure !== undefined) return second
  if (again.isDisjointFrom(dropped)) return first
  if (again.isSubsetOf(dropped)) return second
  return { ...second, failure: dependsOn('a line that may be a stray log message'), unanswered: true }
}
