// Whether a scenario changes the cluster with commands of its own.
import type { Scenario } from '../../harness/scenario/scenario.ts'
import { runAction } from '../../harness/scenario/source-steps.ts'
import type { Target } from '../../harness/target/target.ts'
import { dryRun } from './dry-run.ts'

/** By its dry run, as far as that gets. */
export async function runsCommands(target: Target, scenario: Scenario): Promise<boolean> {
  let runs = false
  await dryRun(target, scenario, event => {
    runs ||= event.does === 'expect' && event.action?.name === runAction
  }).catch(() => undefined)
  return runs
}
