// Histories of a cluster whose nodes are powered off or rebooted by each other.
import { scenariosOf, type ScenarioView } from '../../../../../harness/check.ts'
import type { FaultEvent, HistoryEvent, PowerEvent } from '../../../../../harness/history/history.ts'
import { phase, sample } from '../../../checks/literal.ts'
import { endpoint, record } from '../literal.ts'

export type Events = (HistoryEvent | HistoryEvent[])[]

export function cluster(
  { size = 3, alwaysFences = false, twin = true, lacks = [] as string[] },
  ...events: Events
): ScenarioView {
  const nodes = ['n1', 'n2', 'n3'].slice(0, size).map(name => ({ name, addresses: { public: name } }))
  const doors = [{ name: 'web', http: 'http' as const }]
  const run: HistoryEvent = {
    t: 0,
    type: 'run',
    run: 'r',
    target: { name: 'c', system: 'described', twin, lacks, nodes, doors, alwaysFences },
    bounds: { outageMs: 5000, convergenceMs: 60_000 },
    seed: 1,
    clock: { monotonicNs: '0', utc: '2026-01-01T00:00:00.000Z' },
  }
  const [view] = scenariosOf([run, ...events.flat()].sort((a, b) => a.t - b.t))
  if (!view) throw new Error('a history without a scenario')
  return view
}

/** A fault from 2 s to 40 s, whose id is its node. */
export const fault = (kind: string, node: string, what: Pick<FaultEvent, 'effect' | 'drops'>): HistoryEvent[] => [
  { t: 2000, type: 'fault', id: node, fault: kind, node, phase: 'requested', ...what },
  phase(2.1, node, 'proven', kind, node),
  phase(40, node, 'healed', kind, node),
  phase(40.1, node, 'proven-healed', kind, node),
]
export const isolated = fault('isolate', 'n1', { effect: 'cut-off', drops: { direction: 'both' } })
export const frozen = fault('freeze-node', 'n1', { effect: 'frozen' })
export const killed = fault('kill-service', 'n1', { effect: 'hurt' })

const power = (node: string, action: PowerEvent['action'], after: number, by: number, endedFaults?: string[]) =>
  ({ t: by * 1000, type: 'power', node, action, after: after * 1000, detail: '', endedFaults }) satisfies PowerEvent
export const poweredOff = (node: string, after: number, by: number): HistoryEvent[] => [
  power(node, 'off', after, by),
  power(node, 'on', 39.5, 39.6),
  power(node, 'back', 39.6, 41),
]
export const rebooted = (node: string, after: number, by: number, endedFaults?: string[]): HistoryEvent[] => [
  power(node, 'reboot', after, by),
  power(node, 'back', by, by + 2, endedFaults),
]
export const boots = ['n1', 'n2', 'n3'].flatMap(node => [1, 49].map(at => sample(at, 'boot', { boot: 'b' }, { node })))

/** n2 takes over at 10 s. */
export const others = [record('n2', 0, 50, at => at >= 10), record('n3', 0, 50, () => false), endpoint(0, 50)].flat()
export const primaryUntil = (seconds: number, back = 41): HistoryEvent[] => [
  ...record('n1', 0, seconds, () => true),
  ...record('n1', back, 50, () => false),
]
export const stepsDown = record('n1', 0, 50, at => at < 6)
