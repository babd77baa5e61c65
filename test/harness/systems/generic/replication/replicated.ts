// Histories of three nodes that replicate. Times are in seconds.
import { scenariosOf, type Verdict, type ScenarioView } from '../../../../../harness/check.ts'
import type { HistoryEvent, LimitValues } from '../../../../../harness/history/history.ts'
import { genericChecks } from '../../../../../harness/systems/generic/checks/index.ts'
import { fault, heal, sample, sampleSeries } from '../../../checks/literal.ts'
import { checkOf, readBack, write } from '../../../checks/operations.ts'

type Events = (HistoryEvent | HistoryEvent[])[]
export const nodes = ['a', 'b', 'c']

export const viewWith = (limits: LimitValues, ...events: Events): ScenarioView => viewOn({}, limits, ...events)

/** `facts` replace those of the target. The watch ends at 100 s. */
export function viewOn(facts: object, limits: LimitValues, ...events: Events): ScenarioView {
  const target = {
    name: 'trio',
    system: 'described',
    twin: false,
    lacks: ['recorder'],
    nodes: nodes.map(name => ({ name, addresses: {} })),
    ...facts,
  }
  const clock = { monotonicNs: '0', utc: '2026-01-01T00:00:00.000Z' }
  const history: HistoryEvent[] = [
    { t: 0, type: 'run', run: 'r', target, bounds: { convergenceMs: 30_000, ...limits }, seed: 1, clock },
    ...events.flat(),
    { t: 100_000, type: 'step', step: 'settled', phase: 'end', title: 'settled', stage: 'settle' },
  ]
  return scenariosOf(history.sort((one, other) => one.t - other.t))[0] as ScenarioView
}

export const judged = (check: string, limits: LimitValues, ...events: Events): Verdict =>
  checkOf(genericChecks, check).judge(viewWith(limits, ...events))

export const primary = (from: number, to: number, name: string): HistoryEvent[] =>
  nodes.flatMap(node => sampleSeries(from, to, 1000, t => sample(t, 'word', { holds: node === name }, { node })))

/** `upstreams` has each node's upstream; a node that is left out has none. */
export function state(from: number, to: number, name: string, upstreams: Record<string, string>): HistoryEvent[] {
  const valueOf = (upstream: string | undefined): unknown =>
    upstream === undefined
      ? { kind: 'none' }
      : { kind: nodes.includes(upstream) ? 'node' : upstream === 'vip' ? 'endpoint' : 'unknown', name: upstream }
  return [
    ...primary(from, to, name),
    ...nodes.flatMap(node =>
      sampleSeries(from, to, 1000, t => sample(t, 'upstream', valueOf(upstreams[node]), { node })),
    ),
  ]
}

export const hit = (from: number, to: number, node: string, kind = 'power-off'): HistoryEvent[] => [
  ...fault(from, `${kind}-${from}`, kind, node),
  ...heal(to, `${kind}-${from}`, kind, node),
]

/** Acknowledged records, each named after its time. */
export const writes = (...times: number[]): HistoryEvent[] => times.flatMap(t => write(t, `r${t}`))

export const stored = (reader: string, ...times: number[]): HistoryEvent[] =>
  readBack(101, reader, ...times.map(t => `r${t}`))
