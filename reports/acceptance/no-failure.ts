// Says why a report has no figures of a failure.
import { attemptsByHand } from './by-hand.ts'
import type { AcceptanceReport } from './report.ts'
import { countingIn } from './runs.ts'

/** Empty if Haywire has injected one. */
export function whyNoFailure({ tested, plan, words: { t } }: AcceptanceReport): { label: string; text: string }[] {
  const faults = countingIn(tested).flatMap(({ scenario }) => scenario.faults)
  if (faults.some(({ graceful }) => !graceful)) return []
  const byHand = attemptsByHand(plan).length > 0
  const text = t(faults.length > 0 ? 'only-graceful' : byHand ? 'only-attested' : 'no-fault-injected')
  return [{ label: t(byHand ? 'no-failure-measured' : 'no-failure-tested'), text }]
}
