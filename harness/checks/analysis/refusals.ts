// Tells a refusal, which is a wrong result, from a missing answer, which may only be late.
import type { MissedLimit } from '../../check.ts'
import type { ProbeInterruption, EndpointProbe } from './availability.ts'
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

/** A write that timed out counts as late by the whole time that its client waited. */
export function waitOf({ invoked, completed }: Operation): MissedLimit {
  return { byMs: completed - invoked, from: invoked, to: completed }
}
