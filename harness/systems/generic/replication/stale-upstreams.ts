// A primary that goes silent closes no connection. Its standby may go on naming it, and notice the loss only when the
// primary is back and resets that connection. Until then, its answers do not show that replication has recovered.
// With two-way replication, the same holds for a primary whose standby goes silent.
import type { ScenarioView } from '../../../check.ts'
import type { Transition } from '../../../checks/analysis/health.ts'
import type { Episode } from '../../../checks/analysis/phases.ts'
import { confirmedBad, sampleOf, takenIn } from '../../../checks/analysis/samples.ts'
import type { Effect } from '../../../history/vocabulary.ts'
import { upstreamsOf } from '../checks/readings.ts'
import { observationsIn, type Observation } from './observations.ts'

const silencing: Effect[] = ['off', 'frozen', 'cut-off', 'cut-apart', 'restarted']

/** The observations after a heal, from the one in which the last such standby noticed the loss. */
export function withoutStaleAnswers(
  view: ScenarioView,
  { faults, requested }: Episode,
  heal: Transition,
): { seen: Observation[]; wereStale: boolean } {
  const all = observationsIn(view, heal)
  const { primary = '', upstreams = [], isTwoWay } = all[0] ?? {}
  if (!faults.some(({ node, effect }) => (isTwoWay || node === primary) && effect && silencing.includes(effect)))
    return { seen: all, wereStale: false }
  const answers = takenIn({ from: requested, to: heal.from }, upstreamsOf(view).readings)
  const term = all.filter(one => one.primary === primary)
  const noticed = [...upstreams].flatMap(([standby, first]) => {
    const hasLetGo = answers.some(({ node, value }) => node === standby && value?.kind === 'none')
    if (first.kind === 'none' || hasLetGo) return []
    const own = term.map(one => sampleOf(one, one.upstreams.get(standby)?.kind === 'none' ? 'no upstream' : undefined))
    const at = confirmedBad(own)[0]?.from ?? Infinity
    return at < (heal.restartsBy ?? heal.from) ? at : []
  })
  return { seen: all.filter(({ t }) => noticed.every(at => t >= at)), wereStale: noticed.length > 0 }
}
