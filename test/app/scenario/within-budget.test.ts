// The end of a time budget stops only what a heal can undo.
import { setTimeout as pause } from 'node:timers/promises'
import { expect, test } from 'vitest'
import type { ScenarioResult } from '../../../app/scenario/result.ts'
import type { Session } from '../../../app/scenario/session.ts'
import { withinBudget } from '../../../app/scenario/within-budget.ts'
import type { Scenario } from '../../../harness/scenario/scenario.ts'
import { fileWith } from '../catalogue/test-plan/plans.ts'
import { VirtualClock } from '../../model/rig/virtual-clock.ts'

test.for([
  [{}, 'inconclusive'],
  [{ byHand: true }, 'pass'],
  [{ destroys: 'for good' }, 'pass'],
] as const)('a scenario with %j that overruns ends as %s', async ([traits, verdict]) => {
  const clock = new VirtualClock()
  using _ = clock.install()
  const budget = { stopAt: Date.now() + 10_000, expectedMs: { a: 1000 } }
  const session = {
    context: { budget, target: {}, historyPath: fileWith('', 'history.jsonl') },
    interrupted: new AbortController().signal,
  } as unknown as Session
  const result = withinBudget({ id: 'a', needs: [], ...traits } as unknown as Scenario, session, async () => {
    await pause(60_000)
    return { verdict: session.interrupted.aborted ? 'interrupted' : 'pass' } as ScenarioResult
  })
  expect(await clock.run(result, 120_000)).toMatchObject({ verdict })
})
