// Histories of a cluster that loses its majority while a client writes.
import { scenariosOf, type ScenarioView } from '../../../../../harness/check.ts'
import type { HistoryEvent, LimitValues, OpEvent, RunEvent } from '../../../../../harness/history/history.ts'
import { records } from '../../../../../harness/systems/generic/writes.ts'
import { fault, phase } from '../../../checks/literal.ts'

/** The node boots for 20 s. */
export const off = (node: string, from: number, to: number): HistoryEvent[] => [
  ...fault(from, node, 'power-off', node),
  phase(to, node, 'healed', 'power-off', node),
  phase(to + 20, node, 'proven-healed', 'power-off', node),
]
export const stopped = (...when: Parameters<typeof off>) =>
  off(...when).map(event => ({ ...event, effect: 'stopped' as const }))
export const twoOff = [...off('n1', 5, 80), ...off('n2', 10, 50)]

export function write(sent: number, answered: number, outcome: OpEvent['phase']): HistoryEvent[] {
  const op = { type: 'op' as const, id: sent * 1000, client: 'c-1', f: records.create, value: `r-${sent}` }
  return [
    { ...op, t: sent * 1000, phase: 'invoke' },
    { ...op, t: answered * 1000, phase: outcome },
  ]
}

interface Options {
  size?: number
  bounds?: LimitValues
  lacks?: string[]
  doors?: RunEvent['target']['doors']
  nodes?: RunEvent['target']['nodes']
  quorumShrinks?: true
  voters?: 'witnesses'
  quorumReturnsWith?: 'all-members'
}

export function viewOf(
  events: HistoryEvent[][],
  { size = 3, bounds = {}, lacks = [], ...keys }: Options = {},
): ScenarioView {
  const nodes = Array.from({ length: size }, (_, index) => ({ name: `n${index + 1}`, addresses: {} }))
  const run: HistoryEvent = {
    t: 0,
    type: 'run',
    run: 'r',
    target: { name: 'lab', system: 'described', twin: false, lacks, nodes, ...keys },
    bounds,
    seed: 1,
    clock: { monotonicNs: '0', utc: '2026-01-01T00:00:00.000Z' },
  }
  return scenariosOf([run, ...events.flat()].sort((a, b) => a.t - b.t))[0]
}

export const refused = write(30, 31, 'fail')
