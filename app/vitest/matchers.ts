// Matchers for `expect.extend()`. Each ends the fixture's run, and judges its history by one of the standard checks.
import { join } from 'node:path'
import type {} from 'vitest'
import { scenariosOf } from '../../harness/check.ts'
import { readHistory, type History, type LimitValues } from '../../harness/history/history.ts'
import { judgeScenario } from '../../harness/systems/checks.ts'
import { milliseconds, type Duration } from '../../harness/time/duration.ts'
import { testRuns } from './test-run.ts'
import { displayId, storedId } from '../../harness/history/stored-ids.ts'
import { withPlainIds } from '../../reports/plain-ids.ts'

declare module 'vitest' {
  interface Matchers {
    /** No two nodes were primary at the same time. */
    toHaveNoSplitBrain(): Promise<void>
    /** Every record that the `workload` wrote, and that was acknowledged, is still there. */
    toHaveNoDataLoss(): Promise<void>
    /** No outage of the endpoints lasted longer than this. */
    toHaveOutageShorterThan(limit: Duration): Promise<void>
  }
}

interface Match {
  pass: boolean
  message(): string
}

/** The matchers take the fixture's value. They reject if the history proves nothing, even after `.not`. */
export const haywireMatchers = {
  toHaveNoSplitBrain: (t: unknown) => match(t, 'no-split-brain'),
  toHaveNoDataLoss: (t: unknown) => match(t, 'no-data-loss'),
  toHaveOutageShorterThan: (t: unknown, limit: Duration) =>
    match(t, 'outage-within-limit', { outageMs: milliseconds(limit) }),
}

async function match(t: unknown, id: string, limits: LimitValues = {}): Promise<Match> {
  const run = testRuns.get(t as object)
  if (!run) throw new TypeError("expected the value of Haywire's fixture: await expect(haywire).toHaveNoSplitBrain()")
  await run.finish()
  const check = storedId('check', id, run.system)
  // With a limit of its own, it says nothing about the limit in the target.
  if (Object.keys(limits).length === 0) run.asked.add(check)
  const { pass, why } = judged(readHistory(join(run.runDir, 'history.jsonl')), check, limits)
  return { pass, message: () => `${pass ? `expected ${id} to fail, but: ` : ''}${why}\nEvidence: ${run.runDir}` }
}

/** Throws unless the check passes or fails. */
function judged(history: History, check: string, limits: LimitValues): { pass: boolean; why: string } {
  const view = scenariosOf(history).findLast(({ begin }) => begin)
  if (!view?.begin) throw new Error(`${displayId('check', check)} cannot be judged: the scenario did not begin`)
  const sources = Object.fromEntries(Object.keys(limits).map(name => [name, 'set by the test']))
  const begin = { ...view.begin, boundSources: { ...view.begin.boundSources, ...sources } }
  const unseen = begin.unseen?.find(each => each.check === check)?.why
  const [verdict] = unseen ? [] : judgeScenario({ ...view, begin, bounds: { ...view.bounds, ...limits } }, [check])
  if (verdict && verdict.verdict !== 'unknown')
    return { pass: verdict.verdict === 'pass', why: withPlainIds(verdict.why) }
  throw new Error(withPlainIds(`${check} cannot be judged: ${unseen ?? verdict?.why}`))
}
