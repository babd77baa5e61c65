// Who was primary at a time, by what the nodes had said until then.
import type { ScenarioView } from '../../check.ts'
import { healthOf } from './phases.ts'

/** A node counts until it has denied the role twice in a row, so one that has fallen silent still counts. */
export function primariesAt(view: ScenarioView, t: number): string[] {
  return [...healthOf(view).primaries].flatMap(([node, samples]) => {
    const latest = samples.filter(({ state, end }) => state !== 'missing' && end <= t).slice(-2)
    return latest.some(({ state }) => state === 'good') ? node : []
  })
}
