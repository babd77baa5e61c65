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

/** Interrupts the run after a crash. An irreversible or manual scenario finishes first. */
export function stopIfProbesCrash(
  probes: Pick<ProbeProcess, 'ended'>,
  { runner, target, scenarios }: WatchedRun,
): void {
  const ended = new Set<string>()
  let lastToRun: string | undefined
  runner.onEnded(({ id }) => {
    ended.add(id)
    if (id === lastToRun) runner.tell('interrupt')
  })
  void probes.ended.then(({ crash }) => {
    const running = scenarios.find(({ id }) => !ended.has(id))
    if (crash === undefined || !running) return
    if (mustFinish(running, target)) lastToRun = running.id
    else runner.tell('interrupt')
  })
}
