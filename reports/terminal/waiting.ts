// Keeps a long wait from looking like a hang: it says what it is waiting for, also without a terminal.
import { withReasons, type Poll } from '../../harness/history/activity.ts'
import { oneLine } from '../redact.ts'
import { roughly } from '../say.ts'

/** Often enough that a busy host still prints a line every 30 s, in ms. */
export const remindEveryMs = 20_000

/** `waiting for the twin to start (40 s)` */
export function withTime(text: string, sinceMs: number): string {
  const seconds = Math.round(sinceMs / 1000)
  return `${text}${seconds > 0 ? ` (${roughly(seconds * 1000)})` : ''}`
}

/** Resolves as `work` does. */
export async function whileWaiting<T>(
  work: Promise<T>,
  what: string | (() => string),
  say: (line: string) => void,
): Promise<T> {
  const began = performance.now()
  const awaited = typeof what === 'string' ? () => what : what
  const reminder = setInterval(
    () => say(withTime(`waiting for ${awaited()}`, performance.now() - began)),
    remindEveryMs,
  )
  try {
    return await work
  } finally {
    clearInterval(reminder)
  }
}

/** Before that, most servers are still starting, and their errors would mislead. */
const firstReasonMs = 5000

/** The same poll, which now and then says why the wait goes on, if the reason has changed. */
export function sayingWhy<T>(poll: Poll<T>, what: string, say: (line: string) => void): Poll<T> {
  const intervals = { firstMs: firstReasonMs, everyMs: remindEveryMs }
  return withReasons(poll, intervals, why => say(`waiting for ${what}: ${oneLine(why.trim().replaceAll('\n', '; '))}`))
}
