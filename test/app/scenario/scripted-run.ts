// A running scenario on three nodes whose answers follow a script, for use with `simulateTime()`.
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { onTestFinished } from 'vitest'
import { LiveView } from '../../../app/scenario/live-view.ts'
import type { Session } from '../../../app/scenario/session.ts'
import type { Effect, HistoryEvent, LimitValues } from '../../../harness/history/history.ts'
import { systemOf } from '../../../harness/systems/index.ts'
import { now } from '../../../harness/time/clock.ts'
import { runFiles } from '../../run-files.ts'
import { pair } from '../../harness/systems/generic/pair.ts'
import { untilEnd } from '../../until-end.ts'

/** From each second on, a letter for each of n1, n2 and n3: Primary, standby, unhealthy standby, or `-` for silence. */
export type Script = Record<number, string>

export function scriptedRun(script: Script, { bounds = {} as LimitValues } = {}) {
  const { folder, history } = runFiles()
  const historyPath = join(folder, 'history.jsonl')
  const nodes = ['n1', 'n2', 'n3'].map(name => ({ name, addresses: {} }))
  const signal = untilEnd()
  const seconds = (): number => Math.round(now(history.clock) / 1000)
  history.append({
    type: 'run',
    run: 'it',
    target: { name: 'trio', system: 'described', twin: true, nodes },
    bounds: { convergenceMs: 60_000, stepDownMs: 0, letGoMs: 0, giveUpMs: 60_000 },
    seed: 1,
    clock: { monotonicNs: '0', utc: history.clock.startUtc },
    plan: { scenarios: [], askedByName: true, without: [] },
  })
  const live = new LiveView(historyPath)
  history.append({ type: 'scenario', scenario: 'any/it', phase: 'begin' } as HistoryEvent)
  let states = ''
  let timer = setTimeout(function sample() {
    states = script[seconds()] ?? states
    for (const [index, { name: node }] of nodes.entries()) {
      const state = states[index]
      const seen = state === '-' ? { error: 'timeout' } : { value: { holds: state === 'P', whole: state !== 'u' } }
      for (const probe of ['word', 'flight']) history.append({ type: 'sample', probe, node, ...seen })
    }
    timer = setTimeout(sample, 1000)
  })
  onTestFinished(() => {
    clearTimeout(timer)
    live[Symbol.dispose]()
  })
  const target = { ...pair, promises: ['no-automatic-failback'], bounds }
  const session = { history, context: { historyPath, target }, system: systemOf(target), interrupted: signal }
  const at = (second: number): Promise<void> => pause(second * 1000 - now(history.clock), undefined, { signal })
  return {
    live,
    signal,
    seconds,
    at,
    session: session as unknown as Session,
    async fault(node: string, effect: Effect, from: number, to?: number): Promise<void> {
      const fault = { type: 'fault', id: `at ${from}`, fault: 'scripted', node, effect } as const
      await at(from)
      history.append({ ...fault, phase: 'requested' }, { ...fault, phase: 'proven' })
      if (to === undefined) return
      await at(to)
      history.append({ ...fault, phase: 'healed' }, { ...fault, phase: 'proven-healed' })
    },
  }
}
