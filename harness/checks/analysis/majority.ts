// Finds when the faults left no quorum. A cluster that needs a majority is then right to serve no client.
import { nodesOf, memoized } from './evidence.ts'
import { ended, unheard, type FaultTimeline } from './faults.ts'
import { faultsAndFencingsOf } from './fencings.ts'
import type { TimeWindow } from './watch.ts'

/** The periods in which at most half of the nodes could reach each other, each with its faults. */
export const withoutMajority = memoized((view): (TimeWindow & { faults: FaultTimeline[] })[] => {
  const nodes = nodesOf(view)
  const faults = faultsAndFencingsOf(view).filter(
    fault => nodes.includes(fault.node) && (unheard(fault) || fault.effect === 'off' || fault.effect === 'frozen'),
  )
  const turns = [...new Set(faults.flatMap(fault => [fault.began, ended(fault)]))].sort((a, b) => a - b)
  const stretches: (TimeWindow & { faults: FaultTimeline[] })[] = []
  for (const [index, from] of turns.entries()) {
    const inForce = faults.filter(fault => fault.began <= from && ended(fault) > from)
    const left = nodes.length - new Set(inForce.map(({ node }) => node)).size
    if (left * 2 > nodes.length) continue
    const to = turns[index + 1] ?? Infinity
    const last = stretches.at(-1)
    if (last?.to === from) Object.assign(last, { to, faults: [...new Set([...last.faults, ...inForce])] })
    else stretches.push({ from, to, faults: inForce })
  }
  return stretches
})
