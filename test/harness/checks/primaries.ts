// The history of a generic cluster of three nodes, told by who is primary when. All times are in seconds.
import { scenariosOf, type ScenarioView } from '../../../harness/check.ts'
import type { NamedVerdict } from '../../../harness/checks/judge.ts'
import type { LimitValues, Effect, HistoryEvent } from '../../../harness/history/history.ts'
import { nobodyStates } from '../../../harness/scenario/scenario.ts'
import { judgeScenario } from '../../../harness/systems/checks.ts'
import { records } from '../../../harness/systems/generic/writes.ts'
import { endpoint } from '../systems/generic/literal.ts'
import { sample, sampleSeries } from './literal.ts'
import { frame, inOrder } from './small-clusters.ts'

export type Period = [from: number, to: number]

export interface Primaries {
  /** by default n1 is partitioned from its peers from 10 s to 50 s */
  faults?: [effect: Effect, node: string, ...Period, name?: string][]
  /** by default n1 is primary until 12 s, and n2 from 14 s on */
  primary?: Record<string, Period[]>
  /** the node's flight record has no samples then */
  silent?: Record<string, Period>
  /** which start of the service answers at the endpoint; undefined: none does */
  answeredBy?: (seconds: number) => string | undefined
  /** stated by the target file */
  limits?: LimitValues
  clockErrorMs?: number
  /** more fields of the scenario's first event */
  begin?: object
  /** more fields of the run's target */
  target?: object
  more?: HistoryEvent[]
}

export const nodes = ['n1', 'n2', 'n3']
export const until = 120
export const within = (seconds: number, ...periods: Period[]): boolean =>
  periods.some(([from, to]) => seconds >= from && seconds < to)

export function verdictOn(check: string, told: Primaries): NamedVerdict {
  return judgeScenario(viewOf(told), [check])[0]!
}

/** One write that is acknowledged 50 ms later. */
export function write(seconds: number, node?: string): HistoryEvent[] {
  const op = { type: 'op' as const, id: seconds, client: 'c', f: records.create, value: `hw-${seconds}` }
  return [
    { ...op, t: seconds * 1000, phase: 'invoke' },
    { ...op, t: seconds * 1000 + 50, phase: 'ok', ...(node && { node }) },
  ]
}

function viewOf({
  faults = [['cut-apart', 'n1', 10, 50]],
  primary = { n1: [[0, 12]], n2: [[14, until]] },
  silent = {},
  answeredBy = () => 'the service',
  limits = {},
  clockErrorMs,
  begin,
  target,
  more = [],
}: Primaries): ScenarioView {
  const unstated = Object.entries({ giveUpMs: 600_000, convergenceMs: 600_000 }).filter(([name]) => !(name in limits))
  const framed = frame({
    nodes,
    until,
    faults: faults.map(([effect, node, from, to, name]) => ({ fault: name ?? effect, effect, node, from, to })),
    bounds: { ...Object.fromEntries(unstated), ...limits },
    promises: ['cluster-converges'],
  }).map(event => {
    if (event.type === 'run')
      return {
        ...event,
        target: { ...event.target, system: 'described', doors: [{ name: 'web', http: 'http' }], ...target },
      }
    const boundSources = Object.fromEntries(unstated.map(([name]) => [name, nobodyStates]))
    return event.type === 'scenario' && event.phase === 'begin' ? { ...event, boundSources, ...begin } : event
  })
  const roleOf = (holds: boolean) => ({ holds, ...(target && 'services' in target && { services: { a: holds } }) })
  const records = nodes.flatMap(node =>
    sampleSeries(0, until, 200, seconds =>
      sample(
        seconds,
        'flight',
        { ...roleOf(within(seconds, ...(primary[node] ?? []))), clockErrorMs },
        { node, tookMs: 5 },
      ),
    ).filter(({ t }) => !within(t / 1000, silent[node] ?? [0, 0])),
  )
  const answers = endpoint(0, until, answeredBy as never).map(event =>
    answeredBy(event.t / 1000) === undefined ? { ...event, value: undefined, error: 'timeout' } : event,
  )
  const settled = { t: until * 1000, type: 'step', step: 'settled', phase: 'end', title: 'steady', stage: 'settle' }
  return scenariosOf(inOrder([...framed, ...records, ...answers, ...more, settled] as HistoryEvent[]))[0]!
}
