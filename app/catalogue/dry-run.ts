// Runs a scenario's body without touching the cluster, to learn what it would do and to how many nodes at once.
import { Cluster } from '../../harness/cluster.ts'
import { hazardOf } from '../../harness/systems/hazards.ts'
import { RehearsedLeases, RehearsedStory, type DryRunEvent } from '../../harness/scenario/steps/dry-run.ts'
import type { Scenario } from '../../harness/scenario/scenario.ts'
import { runAction } from '../../harness/scenario/source-steps.ts'
import { faultKinds, systemOf } from '../../harness/systems/index.ts'
import type { Target } from '../../harness/target/target.ts'
import { dismantles, lackingFor } from './capabilities.ts'
import { displayId, resolveId } from '../../harness/history/stored-ids.ts'
import { withStatedLimits } from '../../harness/scenario/stated-limits.ts'
import { addSourceSteps } from './add-source-steps.ts'

export class ClusterUsedInDryRun extends Error {
  override name = 'ClusterUsedInDryRun'
}

/** Resolves with the largest set of nodes that the scenario breaks at the same time. */
export async function dryRun(
  target: Target,
  scenario: Scenario,
  tell: (event: DryRunEvent) => void = () => undefined,
): Promise<readonly string[]> {
  // A dry run must not reach the cluster, so any access is a mistake in the scenario.
  const unreachable = new Proxy(
    {},
    {
      get: (_, name) =>
        name === 'target'
          ? target
          : () => {
              throw new ClusterUsedInDryRun(
                `${displayId('scenario', scenario.id)} uses cluster.access.${String(name)}() in its dry run. ` +
                  'Use t.run(), whose command the plan shows, or skip that if `t.dryRun` is true.',
              )
            },
    },
  )
  const leases = new RehearsedLeases(faultKinds, target, tell)
  const cluster = new Cluster(withStatedLimits(target, scenario), unreachable as never, leases)
  const system = systemOf(target)
  const checks = [...(scenario.customChecks ?? []), ...system.checks]
  const story = new RehearsedStory(scenario.id, event =>
    tell(event.does === 'expect' ? { ...event, check: resolveId('check', event.check, checks) } : event),
  )
  addSourceSteps(story, target)
  await scenario.body(system.rehearse({ cluster, story }) as never)
  return leases.mostAtOnce
}

export async function eventsOf(target: Target, scenario: Scenario): Promise<DryRunEvent[]> {
  const events: DryRunEvent[] = []
  await dryRun(target, scenario, event => events.push(event))
  return events
}

/** Whether the dry run has such an event, as far as it gets. If it throws, the real run reports that. */
export async function wouldDo(
  target: Target,
  scenario: Scenario,
  isMeant: (event: DryRunEvent) => boolean,
): Promise<boolean> {
  let found = false
  await dryRun(target, scenario, event => (found ||= isMeant(event))).catch(() => undefined)
  return found
}

/** Whether the scenario changes the cluster with commands of its own. */
export function runsCommands(target: Target, scenario: Scenario): Promise<boolean> {
  return wouldDo(target, scenario, event => event.does === 'expect' && event.action?.name === runAction)
}

/** Why the scenario is skipped: the target lacks a capability, forbids that blast radius, or would be damaged. */
export async function refusedBy(target: Target, scenario: Scenario): Promise<string | undefined> {
  return (
    lackingFor(target, scenario) ??
    (target.mayLose === 'one node' ? await tooMuchOf(target, scenario) : undefined) ??
    ((await mayHaveHazard(target, scenario)) ? await hazardIn(target, scenario) : undefined)
  )
}

async function mayHaveHazard(target: Target, scenario: Scenario): Promise<boolean> {
  if (target.hazards?.length || target.devices || target.kubernetes || scenario.needs.includes('target-faults'))
    return true
  return wouldDo(target, scenario, event => event.does === 'fault' && hazardOf(event.fault, target) !== undefined)
}

async function hazardIn(target: Target, scenario: Scenario): Promise<string | undefined> {
  let why: string | undefined
  await dryRun(target, scenario, step => {
    if (step.does === 'fault') why ??= hazardOf(step.fault, target)
  }).catch((error: unknown) => {
    if (why === undefined) throw error
  })
  return why
}

async function tooMuchOf(target: Target, scenario: Scenario): Promise<string | undefined> {
  const allowed = `the target ${target.name} may lose only one node at a time (\`blastRadius: full-outage\` allows more)`
  if (dismantles(scenario)) return `${allowed}, and this scenario destroys the cluster`
  // If the dry run throws, the real run reports that, and refuses a second broken node by itself.
  const broken = await dryRun(target, scenario).catch(() => [])
  return broken.length > 1 || broken.length === target.nodes.length
    ? `${allowed}, and this scenario breaks ${broken.join(' and ')}${broken.length > 1 ? ' at once' : ', the only node'}`
    : undefined
}
