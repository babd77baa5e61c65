// What went wrong in a scenario that no check states directly: a fault that never took effect, a node that is off.
import type { ScenarioView } from '../../harness/check.ts'
import { sayMs } from '../../harness/time/duration.ts'
import type { FaultEvent, History } from '../../harness/history/history.ts'

/** Only for a scenario that reached its end: otherwise the missing events may simply be cut off. */
export function causesIn({ begin, end, events }: ScenarioView): string[] {
  if (!begin || !end) return []
  const faults = [
    ...Map.groupBy(
      events.filter(event => event.type === 'fault'),
      ({ id }) => id,
    ).values(),
  ]
  const has = (fault: FaultEvent[], phase: FaultEvent['phase']): boolean => fault.some(event => event.phase === phase)
  const stillFaulty = faults.filter(fault => has(fault, 'proven') && !has(fault, 'healed')).flat()
  return [
    ...(faults.length === 0 && !begin.withoutFault && end.error !== undefined ? ['no fault was injected'] : []),
    ...faults
      .filter(fault => !has(fault, 'proven'))
      .flatMap(fault => fault.filter(({ phase }) => phase === 'requested'))
      .map(({ fault, node, detail = `${fault} on ${node}` }) => `the fault "${detail}" never took effect`),
    ...silentNodes(events, end.t)
      .filter(({ node }) => !stillFaulty.some(fault => fault.node === node))
      .map(({ why }) => why),
  ]
}

/** A node must fail every probe for this long, in ms, before it is named: twice the period of the slowest probe. */
const silentMs = 10_000

/** The nodes that answered no probe at all in the last part of these events. */
function silentNodes(events: History, until: number): { node: string; why: string }[] {
  const samples = events.filter(event => event.type === 'sample')
  return [...Map.groupBy(samples, ({ node }) => node)].flatMap(([node, all]) => {
    const failed = all.slice(all.findLastIndex(({ error }) => error === undefined) + 1)
    const [first, last] = [failed[0], failed.at(-1)]
    if (node === undefined || !first || !last || first === last || until - first.t < silentMs) return []
    const since = sayMs(Math.round(first.t / 1000) * 1000)
    return [{ node, why: `${node} has not answered since ${since} and may be off or fenced: ${last.error}` }]
  })
}
