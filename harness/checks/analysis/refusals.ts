// An endpoint that says no is wrong; one that says nothing may only be late.
import type { MissedLimit } from '../../check.ts'
import type { Interruption, Surface } from './availability.ts'
import { tooLate, type Finding } from './findings.ts'
import type { Operation } from './ledger.ts'

/** The errors of an attempt that was not answered at all. Every other error is an answer that says no. */
const silent = /^(timeout|unreachable|unanswered|cannot ask.*)$/

/** The first attempt of a silence that was answered with a no. */
export function refusalIn({ surface, failed }: Interruption): Surface['readings'][number] | undefined {
  return surface.readings.find(
    ({ t, value, error }) =>
      failed && t >= failed.first && t <= failed.last && (value ? !value.ok : !silent.test(error ?? '')),
  )
}

/** An overloaded host may explain a silence that is `byMs` too long, and never a refusal. */
export function lateUnlessRefused(interruption: Interruption, byMs: number, found: Finding): Finding {
  return refusalIn(interruption) ? found : tooLate({ byMs, from: interruption.after, to: interruption.before }, found)
}

/** A write that timed out was late by all the time that its client waited. */
export function waitOf({ invoked, completed }: Operation): MissedLimit {
  return { byMs: completed - invoked, from: invoked, to: completed }
}
