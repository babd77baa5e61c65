// Finds out whether a scenario can run only while a person attends.
import type { Scenario } from '../../harness/scenario/scenario.ts'
import type { DryRunEvent } from '../../harness/scenario/steps/dry-run.ts'
import { faultKinds } from '../../harness/systems/index.ts'
import type { Target } from '../../harness/target/target.ts'
import { wouldDo } from './dry-run.ts'
import { needsPerson } from '../../harness/fault.ts'

/** The ids of the scenarios that declare the need, ask something in their dry run, or have a fault done by hand. */
export async function needingPerson(target: Target, scenarios: Scenario[]): Promise<string[]> {
  const ids: string[] = []
  for (const scenario of scenarios)
    if (scenario.needs.includes('person') || (await wouldDo(target, scenario, event => isByPerson(event, target))))
      ids.push(scenario.id)
  return ids
}

function isByPerson(event: DryRunEvent, target: Target): boolean {
  if (event.does !== 'fault') return 'byPerson' in event
  return needsPerson(event.fault, faultKinds, target)
}
