// The ways in which a scenario's evidence is weaker than its checks suggest. Every verdict lists them in its scope.
import type { ScenarioView } from '../../harness/check.ts'
import { endpointCaveats } from '../../harness/endpoints/caveats.ts'
import { caveatsOfChecks } from '../../harness/systems/checks.ts'
import { sparedPrimaries } from '../../harness/systems/generic/topology/spared-primaries.ts'
import { onSimulator } from '../../reports/cluster-kind.ts'
import { throttledPods } from './throttled-pods.ts'
import { slowStops } from './slow-stops.ts'
import { unobservedPods } from './unobserved-pods.ts'

export function caveatsOf(view: ScenarioView): string[] {
  return [
    ...(view.run?.target?.simulator ? [onSimulator] : []),
    ...slowStops(view),
    ...sparedPrimaries(view),
    ...unobservedPods(view),
    ...throttledPods(view),
    ...caveatsOfChecks(view),
    ...endpointCaveats(view).map(({ says, remedy }) => `${says} (${remedy})`),
    ...view.events.flatMap(event => (event.type === 'step' && event.isCaveat ? event.title : [])),
    ...startedByHaywire(view),
    ...ignoredRules(view),
    ...ownReadings(view),
    ...(view.begin?.lessEvidence ?? []).map(lacking => `less evidence: ${lacking}`),
  ]
}

function startedByHaywire({ events }: ScenarioView): string[] {
  return events.some(event => event.type === 'power' && event.action === 'after-boot')
    ? ['Haywire ran `afterBoot` on each node that booted, so it was not tested that a node rejoins by itself']
    : []
}

function ignoredRules({ run }: ScenarioView): string[] {
  const pattern = run?.target?.ignoreFirewallRules
  return pattern ? [`changes to firewall rules that match \`${pattern}\` were ignored (\`ignoreFirewallRules\`)`] : []
}

/** A wrong entry can hide a defect, so those who sign must know of it. */
function ownReadings({ run }: ScenarioView): string[] {
  const names = run?.target?.ownReadings
  return Array.isArray(names) && names.length > 0
    ? [`the target file changes how Haywire reads the product: ${names.join(', ')}`]
    : []
}
