// A scenario that needs a second node says so. Otherwise `target check` and `--plan` crash on a cluster of one.
import { expect, test } from 'vitest'
import { chooseScenarios } from '../../../app/catalogue/catalogue.ts'
import { dryRun, refusedBy } from '../../../app/catalogue/dry-run.ts'
import { complete, onMachines } from './target-for.ts'

test.each([complete, { ...complete, ...onMachines }])('each scenario is skipped or can be planned (%#)', async full => {
  const target = { ...full, nodes: full.nodes.slice(0, 1) }
  const crashed: string[] = []
  for (const scenario of await chooseScenarios([], target.system))
    if (!(await refusedBy(target, scenario))) await dryRun(target, scenario).catch(() => crashed.push(scenario.id))
  expect(crashed).toEqual([])
})
