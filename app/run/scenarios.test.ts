// Every chosen scenario is a Vitest test; conduct() gives it its cluster, its probes and its verdict.
import { messageOf } from '../../harness/text/error-text.ts'
import { afterAll, inject, test } from 'vitest'
import { beginChannel, readRunContext } from '../../harness/run-context.ts'
import { loadNamed } from '../catalogue/catalogue.ts'
import { plannedScenarios } from '../catalogue/test-plan/in-run.ts'
import { conduct } from '../scenario/conduct.ts'
import { unfinished } from '../scenario/result.ts'
import { openSession } from '../scenario/session.ts'
import { told } from './thread.ts'
import { Timing } from '../catalogue/timing.ts'
import { withinBudget } from '../scenario/within-budget.ts'
import { masksOf } from '../targets/run-masks.ts'

const context = readRunContext(inject('contextPath'))
const scenarios = [
  ...(await plannedScenarios(context.target)),
  ...(await loadNamed(context.scenarios, context.target.system)),
]
await told(beginChannel)
const session = await openSession(context, masksOf(context.target))
afterAll(() => session.close())

for (const scenario of scenarios) {
  test(scenario.title, async ({ task, skip }) => {
    const timing = await Timing.of(session.context.target, scenario)
    const result = await withinBudget(scenario, session, () => conduct(scenario, session, timing)).catch(
      (error: unknown) => unfinished(scenario, messageOf(error)),
    )
    task.meta.haywire = result
    if (result.verdict === 'skipped') skip(result.why)
    if (result.verdict !== 'pass') throw new Error(`${result.verdict}: ${result.why}`)
  })
}
