// When a cluster that needs a quorum is right to serve no client.
import type { ScenarioView } from '../../../check.ts'
import { lacks } from '../../../checks/analysis/evidence.ts'
import { minoritiesOf } from '../../../checks/analysis/minorities.ts'
import type { TimeWindow } from '../../../checks/analysis/watch.ts'
import { withoutMajority } from '../../../checks/analysis/majority.ts'

/**
 * The periods without a majority. If nodes keep running and wait for one that was off, the period lasts until that node
 * has booted: it cannot vote before. A cold start of all nodes is measured from power-on.
 */
export function withoutQuorum(view: ScenarioView): TimeWindow[] {
  if (lacks(view, 'majority')) return []
  const waiting = minoritiesOf(view).filter(
    ({ isAlone, nodes }) => isAlone && nodes.some(({ until }) => until === Infinity),
  )
  return withoutMajority(view).map(({ from, to, faults }) => {
    const returned = faults.find(({ effect, phases }) => effect === 'off' && phases.healed === to)
    const booted = waiting.some(minority => minority.from === from) ? returned?.phases['proven-healed'] : undefined
    return { from, to: booted ?? to }
  })
}
