// Stops a run whose probes have crashed. It cannot pass any more, so further faults would only disturb the cluster.
import type { Scenario } from '../../harness/scenario/scenario.ts'
import type { Target } from '../../harness/target/target.ts'
import { mustFinish } from '../scenario/within-budget.ts'
import type { ProbeProcess } from './probes.ts'
import type { Runner } from './start-runner.ts'

interface WatchedRun {
  runner: Pick<Runner, 'tell' | 'onEnded'>
  target: Target
  scenarios: Scenario[]
}

/** After a crash, has the runner heal and stop, as soon as no scenario is running that must finish. */
export function stopWithoutProbes(
  probes: Pick<ProbeProcess, 'ended'>,
  { runner, target, scenarios }: WatchedRun,
): void {
  const ended = new Set<string>()
  let hasCrashed = false
  runner.onEnded(({ id }) => {
    ended.add(id)
    if (hasCrashed) runner.tell('interrupt')
  })
  void probes.ended.then(({ crash }) => {
    hasCrashed = crash !== undefined
    const running = scenarios.find(({ id }) => !ended.has(id))
    if (hasCrashed && running && !mustFinish(running, target)) runner.tell('interrupt')
  })
}
