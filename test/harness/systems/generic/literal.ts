// Histories of a cluster of two nodes that its target file describes.
import type { HistoryEvent } from '../../../../harness/history/history.ts'
import { scenariosOf, type ScenarioView } from '../../../../harness/check.ts'
import { sample, sampleSeries } from '../../checks/literal.ts'

const nodes = ['n1', 'n2'].map((name, index) => ({ name, addresses: { public: `192.0.2.${index + 1}` } }))

export function viewOf(lacks: string[], ...events: (HistoryEvent | HistoryEvent[])[]): ScenarioView {
  const run: HistoryEvent = {
    t: 0,
    type: 'run',
    run: 'r',
    target: { name: 'pair', system: 'described', twin: false, lacks, nodes, doors: [{ name: 'web', http: 'http' }] },
    bounds: { outageMs: 5000, convergenceMs: 60_000 },
    seed: 1,
    clock: { monotonicNs: '0', utc: '2026-01-01T00:00:00.000Z' },
  }
  const [view] = scenariosOf([run, ...events.flat()].sort((a, b) => a.t - b.t))
  if (!view) throw new Error('a history without a scenario')
  return view
}

/** What a node's own record says, five times a second; null: its command was late. */
export const record = (
  node: string,
  from: number,
  to: number,
  holds: (seconds: number) => boolean | null,
): HistoryEvent[] =>
  sampleSeries(from, to, 200, seconds => sample(seconds, 'flight', { holds: holds(seconds) }, { node, tookMs: 5 }))

export const endpoint = (
  from: number,
  to: number,
  server: (seconds: number) => string = () => 'n1',
): HistoryEvent[] => [
  ...sampleSeries(from, to, 100, seconds =>
    sample(seconds, 'web-tcp', { connected: true }, { from: 'harness', tookMs: 1 }),
  ),
  ...sampleSeries(from, to, 500, seconds =>
    sample(seconds, 'web-http', { status: 200, server: server(seconds) }, { from: 'harness', tookMs: 1 }),
  ),
]
