// A literal history of many failovers, judged by last-failover-is-like-the-first.
import { expect } from 'vitest'
import { judgeBy } from '../../../harness/checks/judge.ts'
import { noFailoverDegradation } from '../../../harness/checks/recovery/no-failover-degradation.ts'
import { analyzeEndpoints } from '../../../harness/checks/analysis/availability.ts'
import type { HistoryEvent } from '../../../harness/history/history.ts'
import { notDescribed } from '../../../scripts/validate-history.ts'
import { answers, fault, heal, sample, sampleSeries, interruption, viewOf } from './literal.ts'

const check = noFailoverDegradation({
  doors: analyzeEndpoints(() => [{ name: 'vip', called: 'the VIP', http: 'https' }]),
})

export interface Turn {
  outageS: number
  processes: number
  memoryMb: number
  diskMb: number
  temporaryFiles: number
}

export function judge(turns: number, turn: (index: number) => Partial<Turn>, host: object = { lateMs: 2 }) {
  const events = Array.from({ length: turns }, (_, index): HistoryEvent[] => {
    const from = 1 + index * 20
    const { outageS, processes, memoryMb, diskMb, temporaryFiles } = {
      outageS: 2,
      processes: 40 + (index % 2),
      // The node that serves needs more.
      memoryMb: 300 + 200 * (index % 2),
      diskMb: 900 + index,
      temporaryFiles: 4,
      ...turn(index),
    }
    const id = `off-${index}`
    return [
      ...answers(from, from + 1),
      ...fault(from + 1, id, 'power-off'),
      ...interruption(from + 1, from + 1 + outageS),
      ...answers(from + 1 + outageS, from + 20),
      ...heal(from + 12, id, 'power-off'),
      sample(
        from + 19,
        'wear',
        { turn: index + 1, usedMb: { '/': diskMb }, memoryMb, processes, temporaryFiles },
        { node: 'primary-node' },
      ),
    ]
  }).flat()
  const wear = events.filter(event => event.type === 'sample' && event.probe === 'wear')
  expect(notDescribed(JSON.parse(JSON.stringify(wear)) as unknown[])).toEqual([])
  return judgeBy(
    [check],
    viewOf(
      { diskGrowthMb: 100, hostLateMs: 500 },
      events,
      sampleSeries(0, turns * 20, 1000, seconds => sample(seconds, 'host', host, { from: 'harness' })),
    ),
  )[0]!
}
