// The test host's delay, as released.
import type { ScenarioView } from '../check.ts'
import { aroundMs, cpuWaitLastsMs, sampledLate, waits } from '../checks/tolerances/overloaded-host.ts'

/** The host's largest delay around these moments, in ms: a late probe or a wait for a CPU. */
export function delayOfHost(view: ScenarioView, moments: readonly number[]): number {
  return Math.max(0, ...moments.map(moment => delayBetween(view, moment, moment)))
}

/** The host's largest delay in a period, in ms. */
export function delayBetween(view: ScenarioView, from: number, to: number): number {
  const samples = [...sampledLate(view).seen, ...waits(view.events)]
  return Math.max(
    0,
    ...samples.filter(({ t }) => t >= from - aroundMs && t <= to + cpuWaitLastsMs).map(({ lateMs }) => lateMs),
  )
}
