// A failback or a late outage takes time to show, so a scenario keeps watching after the cluster is healthy again.
import type { ScenarioView } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import { evidenceOf } from './evidence.ts'
import { ended, faultsOf } from './faults.ts'
import { finding, type Finding } from './findings.ts'
import { stableMs } from './health.ts'
import { limitOf } from './format.ts'

/** The id of the step that watches the cluster after its last recovery. */
export function finalWatchStep(scenario: string): string {
  return `${scenario}#recovered`
}

/**
 * Missing evidence if the scenario set `recoveryWatchMs` and did not watch that long after its last heal. Older
 * histories have no such value, or have shortened repeats. A scenario that ended early is unknown anyway.
 */
export function watchedTooBriefly(view: ScenarioView): Finding[] {
  const length = limitOf(view, 'recoveryWatchMs')
  const healed = Math.max(...faultsOf(view).map(ended))
  if (!length || !view.end || view.end.error !== undefined || !Number.isFinite(healed)) return []
  const id = finalWatchStep(view.end.scenario)
  const observation = evidenceOf(view).steps.find(({ step, phase }) => step === id && phase === 'end')
  if (observation && observation.t - healed >= Math.min(length.limit, observation.repeated ? stableMs : Infinity))
    return []
  const instead = observation
    ? `the watch ended ${sayMs(Math.max(0, observation.t - healed))} after the last heal`
    : 'it was not watched'
  return [finding(`the recovered cluster had to be watched for ${length.said}, but ${instead}`, healed)]
}
