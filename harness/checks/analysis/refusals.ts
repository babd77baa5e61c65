// Tells a refusal, which is a wrong result, from a missing answer, which may only be late.
import type { MissedLimit } from '../../check.ts'
import type { ProbeInterruption, EndpointProbe } from './availability.ts'
import { tooLate, type Finding } from './findings.ts'
import type { Operation } from './ledger.ts'
import { during } from './sorted.ts'

/** The errors of an attempt that got no answer. Every other error is a refusal. */
const silent = /^(timeout|unreachable|unanswered|cannot ask.*)$/

/** The first attempt of an interruption that was refused. */
export function refusalIn({
  surface: probe,
  failed,
}: ProbeInterruption): EndpointProbe['readings'][number] | undefined {
  return failed && during({ from: failed.first, to: failed.last }, probe.readings).find(isRefusal)
}

export function isRefusal({ value, error = '' }: EndpointProbe['readings'][number]): boolean {
  return value ? !value.ok : !silent.test(error)
}

/** An overloaded host may explain an interruption that is `byMs` too long, but never a refusal. */
export function lateUnlessRefused(interruption: ProbeInterruption, byMs: number, found: Finding): Finding {
  return refusalIn(interruption) ? found : tooLate({ byMs, from: interruption.after, to: interruption.before }, found)
}

/** A write that timed out counts as late by the whole time that its client waited. */
export function waitOf({ invoked, completed }: Operation): MissedLimit {
  return { byMs: completed - invoked, from: invoked, to: completed }
}
