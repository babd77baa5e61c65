// Keeps a long wait from looking like a hang: it says what it is waiting for, also without a terminal.
import { roughly } from '../say.ts'

/** Often enough that a busy host still prints a line every 30 s, in ms. */
export const remindEveryMs = 20_000

/** `waiting for the twin to start (40 s)` */
export function sayWaiting(what: string, sinceMs: number): string {
  const seconds = Math.round(sinceMs / 1000)
  return `waiting for ${what}${seconds > 0 ? ` (${roughly(seconds * 1000)})` : ''}`
}

/** Resolves as `work` does. */
export async function whileWaiting<T>(work: Promise<T>, what: string, say: (line: string) => void): Promise<T> {
  const began = performance.now()
  const reminder = setInterval(() => say(sayWaiting(what, performance.now() - began)), remindEveryMs)
  try {
    return await work
  } finally {
    clearInterval(reminder)
  }
}
