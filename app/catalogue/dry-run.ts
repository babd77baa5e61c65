// A scenario's body, told and not done: what it would do to a target, and how much of it at once.
import { Cluster } from '../../harness/cluster.ts'
import { hazardOf } from '../../harness/faults/hazards.ts'
import { RehearsedLeases, RehearsedStory, type DryRunEvent } from '../../harness/steps/dry-run.ts'
import type { Scenario } from '../../harness/scenario.ts'
import { faultKinds, systemOf } from '../../harness/systems/index.ts'
import type { Target } from '../../harness/target.ts'
import { lackingFor } from './capabilities.ts'

export class ClusterUsedInDryRun extends Error {
  override name = 'ClusterUsedInDryRun'
}

/** Resolves with the nodes that it breaks at the same time, where those are most. */
export async function dryRun(
  target: Target,
  scenario: Scenario,
  tell: (event: DryRunEvent) => void = () => undefined,
): Promise<readonly string[]> {
  // Whatever a rehearsal would reach for is a mistake in the scenario: it must be told, not done.
  const unreachable = new Proxy(
    {},
    {
      get: (_, name) => () => {
        throw new ClusterUsedInDryRun(
          `${scenario.id} uses cluster.access.${String(name)}() in its dry run. Skip that if \`t.dryRun\` is true.`,
        )
      },
    },
  )
  const leases = new RehearsedLeases(faultKinds, target, tell)
  const cluster = new Cluster(target, unreachable as never, leases)
  await scenario.body(systemOf(target).rehearse({ cluster, story: new RehearsedStory(scenario.id, tell) }) as never)
  return leases.mostAtOnce
}

/** Why the scenario is not run there: the target lacks something, may not lose so much, or would be harmed. */
export async function refusedBy(target: Target, scenario: Scenario): Promise<string | undefined> {
  return (
    lackingFor(target, scenario) ??
    (target.mayLose === 'one node' ? await tooMuchOf(target, scenario) : undefined) ??
    (target.hazards?.length ? await hazardIn(target, scenario) : undefined)
  )
}

async function hazardIn(target: Target, scenario: Scenario): Promise<string | undefined> {
  let why: string | undefined
  await dryRun(target, scenario, step => {
    if (step.does === 'fault') why ??= hazardOf(step.fault, target)
  })
  return why
}

async function tooMuchOf(target: Target, scenario: Scenario): Promise<string | undefined> {
  const allowed = `the target ${target.name} may lose only one node at a time (\`blastRadius\` in its file)`
  if (scenario.destroys) return `${allowed}, and this takes the cluster apart`
  const broken = await dryRun(target, scenario)
  return broken.length > 1 || broken.length === target.nodes.length
    ? `${allowed}, and this breaks ${broken.join(' and ')}${broken.length > 1 ? ' at once' : ', which is all there is'}`
    : undefined
}
