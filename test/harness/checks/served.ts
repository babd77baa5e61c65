// A generic cluster as its clients saw it, with the limits and checks of a real scenario. All times are in seconds.
import { hash } from 'node:crypto'
import { catalogue } from '../../../app/catalogue/catalogue.ts'
import { scenariosOf, type ScenarioView } from '../../../harness/check.ts'
import type { Effect, HistoryEvent } from '../../../harness/history/history.ts'
import { limitsFor, hostCrowded } from '../../../harness/scenario/scenario.ts'
import { judgeScenario } from '../../../harness/systems/checks.ts'
import { records } from '../../../harness/systems/generic/writes.ts'

export interface Span {
  from: number
  to: number
}

/** Requests time out, unless they get another `error` or a `status`, or only take `slowMs`. */
export interface Trouble extends Span {
  node?: string
  error?: string
  status?: number
  slowMs?: number
  /** nobody asks */
  unasked?: true
  /** only every n-th request */
  every?: number
  /** only this share of them, by chance */
  share?: number
}

export interface Served {
  scenario?: string
  /** one endpoint for each node, in place of one that moves */
  eachNode?: true
  /** the endpoint is probed only by connecting to it */
  tcpOnly?: true
  /** the endpoint is a Kubernetes Service that leads to this many members */
  backends?: number
  /** the target has `replicatesFrom` */
  replicates?: true
  seed?: number
  faults?: (Span & { effect: Effect; node: string; peers?: string[]; plannedOutage?: true })[]
  requests?: Trouble[]
  /** writes time out, are refused, are not sent, or only take `slowMs` */
  writes?: (Span & { refused?: true; unsent?: true; every?: number; share?: number; slowMs?: number })[]
  /** default: 200 */
  writeEveryMs?: number
  host?: Span & { lateMs?: number; waitMs?: number }
  /** of the target file */
  limits?: Record<string, number>
  /** of the preset */
  presetLimits?: Record<string, number>
  /** when the watch ends; probes go on for 10 s more */
  until?: number
  more?: HistoryEvent[]
}

const nodes = ['n1', 'n2', 'n3']
const scenarios = (await catalogue()).filter(({ system }) => system === 'described')

export const primaryLost = [{ effect: 'off' as const, node: 'n1', from: 10, to: 60 }]

export function checksOf(id: string): string[] {
  return scenarioCalled(id).promises
}

export function verdictOn(check: string, served: Served) {
  return judgeScenario(viewOf(served), [check])[0]!
}

export function viewOf(served: Served): ScenarioView {
  const { scenario: id = 'any/loss-of-the-holder', faults = primaryLost, until = 100, limits = {} } = served
  const scenario = scenarioCalled(id)
  const { recoveryWatchMs: _, ...limitValues } = scenario.bounds
  const { seed = 0, backends, presetLimits = {} } = served
  const owners = served.eachNode ? nodes : [undefined]
  const events: HistoryEvent[] = [
    {
      t: 0,
      type: 'run',
      run: 'r',
      seed: 1,
      bounds: {},
      clock: { monotonicNs: '0', utc: '2026-01-01T00:00:00.000Z' },
      target: {
        name: 'lab',
        system: 'described',
        twin: false,
        ...(backends && !served.replicates && { lacks: ['upstream'] }),
        nodes: nodes.map((name, index) => ({ name, addresses: { public: `192.0.2.${index + 1}` } })),
        doors: owners.map(node => ({
          name: 'web',
          ...(!served.tcpOnly && { http: 'http' }),
          ...(node && { node }),
          ...(backends && { backends }),
        })),
      },
    },
    {
      t: 0,
      type: 'scenario',
      scenario: id,
      phase: 'begin',
      promises: scenario.promises,
      ...limitsFor(
        { bounds: { hostCrowdedMs: hostCrowded, ...limitValues } },
        { twin: false, bounds: { ...presetLimits, ...limits }, presetLimits },
      ),
    },
    ...faults.flatMap(({ effect, node, from, to, peers, plannedOutage }, index): HistoryEvent[] => {
      const head = { type: 'fault' as const, id: `fault-${index}`, fault: effect, node }
      return [
        {
          ...head,
          t: from * 1000,
          phase: 'requested',
          effect,
          plannedOutage,
          ...(peers && { drops: { direction: 'in', peers } }),
        },
        { ...head, t: from * 1000 + 100, phase: 'proven' },
        { ...head, t: to * 1000, phase: 'healed' },
        { ...head, t: to * 1000 + 100, phase: 'proven-healed' },
      ]
    }),
    ...owners.flatMap(node => requestsTo(node, served.requests ?? [], until + 10, seed)),
    ...writesOf(served.writes ?? [], until, seed, served.writeEveryMs),
    ...each(1000, until + 10).map((t): HistoryEvent => {
      const { lateMs = 2, waitMs = 1 } = served.host && within(served.host, t) ? served.host : {}
      return { t, type: 'sample', probe: 'host', from: 'harness', value: { lateMs, waitMs } }
    }),
    ...(served.more ?? []),
    { t: until * 1000, type: 'step', step: 'settled', phase: 'end', stage: 'settle', title: 'healthy' },
    { t: (until + 10) * 1000, type: 'scenario', scenario: id, phase: 'end' },
  ]
  return scenariosOf(events.sort((a, b) => a.t - b.t))[0]!
}

function requestsTo(node: string | undefined, troubles: Trouble[], until: number, seed: number): HistoryEvent[] {
  return (['tcp', 'http'] as const).flatMap(kind =>
    each(kind === 'tcp' ? 100 : 500, until).flatMap((t, index): HistoryEvent[] => {
      const head = {
        t,
        type: 'sample' as const,
        probe: `web-${kind}`,
        from: 'harness',
        tookMs: 2,
        ...(node && { node }),
      }
      const trouble = troubles.find(
        one => within(one, t) && (one.node ?? node) === node && hits(one, index, `${kind} ${seed}`),
      )
      const { unasked, status, slowMs, error = 'timeout' } = trouble ?? {}
      if (unasked) return []
      if (trouble && status === undefined && slowMs === undefined) return [{ ...head, error }]
      if (kind === 'tcp') return [{ ...head, value: { connected: true } }]
      return [{ ...head, tookMs: slowMs ?? 2, value: { status: status ?? 200, server: null } }]
    }),
  )
}

function writesOf(troubles: NonNullable<Served['writes']>, until: number, seed: number, everyMs = 200): HistoryEvent[] {
  return each(everyMs, until).flatMap((t, id): HistoryEvent[] => {
    const trouble = troubles.find(one => within(one, t) && hits(one, id, `write ${seed}`))
    if (trouble?.unsent) return []
    const op = { type: 'op' as const, id, client: 'records', f: records.create, value: `hw-${id}` }
    const end =
      !trouble || trouble.slowMs
        ? { phase: 'ok' as const }
        : trouble.refused
          ? { phase: 'fail' as const, error: 'READONLY' }
          : { phase: 'info' as const, error: 'timeout' }
    return [
      { ...op, t, phase: 'invoke' },
      { ...op, t: t + (trouble?.slowMs ?? 10), ...end },
    ]
  })
}

function hits({ every = 1, share }: Trouble, index: number, seed: string): boolean {
  if (share === undefined) return index % every === 0
  return hash('sha1', `${seed} ${index}`, 'buffer').readUInt16BE() < share * 2 ** 16
}

function scenarioCalled(id: string) {
  return scenarios.find(scenario => scenario.id === id)!
}

function each(periodMs: number, until: number): number[] {
  return Array.from({ length: (until * 1000) / periodMs }, (_, index) => index * periodMs + 1)
}

function within({ from, to }: Span, t: number): boolean {
  return t >= from * 1000 && t < to * 1000
}
