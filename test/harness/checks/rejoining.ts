// The status samples of three nodes. Node a is partitioned from 10 s to 20 s, and b takes over.
import type { ScenarioView } from '../../../harness/check.ts'
import type { HistoryEvent, RunEvent } from '../../../harness/history/history.ts'
import { hit, nodes, viewWith } from '../systems/generic/replication/replicated.ts'
import { sample, sampleSeries } from './literal.ts'
import { within, type Period } from './primaries.ts'

/** What a node says instead of its usual answer; text is the probe's error. */
export type Change = [node: string, says: object | string, ...Period[]]
export const sick = { whole: false }
export const rejoins: Change = ['a', sick, [20, 24]]

export function story(
  changes: Change[],
  more: HistoryEvent[] = [],
  target: Partial<RunEvent['target']> = {},
): ScenarioView {
  const all: Change[] = [['a', 'unreachable', [10, 20]], ...changes]
  const words = nodes.flatMap(node =>
    sampleSeries(0, 100, 1000, t => {
      const says = all.find(([who, , ...periods]) => who === node && within(t, ...periods))?.[1]
      if (typeof says === 'string') return sample(t, 'word', undefined, { node, error: says })
      return sample(
        t,
        'word',
        { holds: t < 10 ? node === 'a' : t >= 13 && node === 'b', whole: true, ...says },
        { node },
      )
    }),
  )
  const view = viewWith({ viewsAgreeMs: 60_000 }, hit(10, 20, 'a', 'isolate'), words, more)
  return { ...view, run: { ...view.run!, target: { ...view.run!.target, ...target } } }
}
