// Clusters that are no SSM, as literal as a model can make them: nodes that change at given moments, probed at endpoints
// and on the nodes.
import type { Effect, HistoryEvent } from '../../../harness/history/history.ts'

export interface Fault {
  fault: string
  effect: Effect
  node: string
  title?: string
  plannedOutage?: true
  /** from the request to the heal, in seconds; both are proven 0.1 s later */
  from: number
  to: number
}

/** Of a machine, besides what the product has on it. */
export interface Machine {
  on: boolean
  reachable: boolean
}

/** The frame of every scenario: run, begin and end, faults, logs, the host's own lateness. */
export function frame({
  nodes,
  faults,
  until,
  bounds,
  promises,
}: {
  nodes: string[]
  faults: Fault[]
  /** seconds */
  until: number
  bounds: Record<string, number>
  promises: string[]
}): HistoryEvent[] {
  const scenario = 'some/scenario'
  return [
    {
      t: 0,
      type: 'run',
      run: '20261220T120000Z-literal',
      seed: 1,
      bounds: {},
      clock: { monotonicNs: '1', utc: '2026-12-20T12:00:00Z' },
      target: {
        name: 'literal',
        system: 'some',
        twin: true,
        nodes: nodes.map((name, index) => ({ name, addresses: { public: `10.0.0.${index + 1}` } })),
      },
    },
    { t: 100, type: 'scenario', phase: 'begin', scenario, promises, bounds, logs: { badNews: [], expected: [] } },
    ...faults.flatMap(({ fault, effect, node, title, from, to, plannedOutage }, index): HistoryEvent[] => {
      const head = { type: 'fault' as const, id: `fault-${index}`, fault, node }
      return [
        {
          ...head,
          t: from * 1000,
          phase: 'requested',
          effect,
          ...(plannedOutage && { plannedOutage }),
          ...(title && { detail: title }),
        },
        { ...head, t: from * 1000 + 100, phase: 'proven' },
        { ...head, t: to * 1000, phase: 'healed' },
        { ...head, t: to * 1000 + 100, phase: 'proven-healed' },
      ]
    }),
    ...nodes.map((node): HistoryEvent => ({
      t: until * 1000 + 300,
      type: 'sample',
      probe: 'logs',
      node,
      value: {
        since: 100,
        startedAt: -90_000,
        logs: [{ log: 'journal', from: 100, to: until * 1000, lines: 9, dropped: 0 }],
        told: [],
        more: 0,
      },
    })),
    ...every(1000, until, t => ({ t, type: 'sample', probe: 'host', from: 'harness', value: { lateMs: 2 } })),
    { t: until * 1000 + 500, type: 'scenario', phase: 'end', scenario },
  ]
}

/** One event for each period, from a moment that differs by the period. */
export function every(periodMs: number, until: number, observe: (t: number) => HistoryEvent): HistoryEvent[] {
  const events: HistoryEvent[] = []
  for (let t = 200 + (periodMs % 7); t < until * 1000; t += periodMs) events.push(observe(t))
  return events
}

/** What a node looks like before the first fault, and after the last heal. */
export function audits(nodes: string[], until: number, own: object, after: object = {}): HistoryEvent[] {
  return nodes.flatMap((node, index) =>
    (['before', 'after'] as const).map((at): HistoryEvent => ({
      t: at === 'before' ? 150 : until * 1000 + 200,
      type: 'sample',
      probe: 'residue',
      node,
      value: {
        at,
        ours: [],
        nft: null,
        addresses: [`10.0.0.${index + 1}/24`],
        enabledUnits: ['ssh.service'],
        files: [],
        clockOffsetMs: 0,
        power: 'on',
        stoppedProcesses: [],
        ...own,
        ...(at === 'after' ? after : {}),
      },
    })),
  )
}

/** What is true at a moment, from changes in the order of their times (seconds). */
export function worldOf<T extends object>(first: T, changes: { t: number; set: (world: T) => T }[]): (t: number) => T {
  const states = [{ t: -Infinity, world: first }]
  for (const { t, set } of changes.toSorted((a, b) => a.t - b.t))
    states.push({ t: t * 1000, world: set(states.at(-1)!.world) })
  return t => states.findLast(state => state.t <= t)!.world
}

export const inOrder = (events: HistoryEvent[]): HistoryEvent[] => events.toSorted((a, b) => a.t - b.t)
