// A node that keeps showing an old configuration fails the check. One that lags briefly does not.
import { expect, test } from 'vitest'
import { scenariosOf } from '../../../../../harness/check.ts'
import { judgeBy } from '../../../../../harness/checks/judge.ts'
import { consistentStatus } from '../../../../../harness/checks/status/consistent-status.ts'
import type { HistoryEvent } from '../../../../../harness/history/history.ts'
import { oneConfiguration } from '../../../../../harness/systems/zstack/checks/one-configuration.ts'
import { every, frame, inOrder } from '../../../checks/small-clusters.ts'

const nodes = ['nfs-1', 'nfs-2', 'nfs-3']
const until = 60

/** A configuration is imported at 20 s. The last node shows it the given number of seconds after the others. */
function judged(lagS: number, shownUntilS = until + 1): unknown {
  const history = inOrder([
    ...frame({ nodes, faults: [], until, promises: ['one-configuration'], bounds: { viewsAgreeMs: 15_000 } }),
    ...nodes.flatMap(node =>
      every(3000, until, (t): HistoryEvent => {
        const configuration = t < (node === 'nfs-3' ? 20 + lagS : 20) * 1000 ? 'old' : 'new'
        const word = { runsOn: ['nfs-1'], services: nodes, alive: nodes, hostIo: 'done.' }
        const value = t < shownUntilS * 1000 ? { ...word, configuration } : word
        return { t, type: 'sample', probe: 'console', node, tookMs: 600, value }
      }),
    ),
  ])
  return scenariosOf(history).flatMap(view =>
    judgeBy([consistentStatus(oneConfiguration)], view).map(({ verdict, why }) => `${verdict}: ${why}`),
  )
}

test('one configuration', () => {
  expect([judged(5), judged(100), judged(5, 0)]).toMatchInlineSnapshot(`
    [
      [
        "pass: all nodes show the same configuration; none lagged longer than 15 s (statusLag)",
      ],
      [
        "fail: expected all views to agree on the configuration (by its digest) within 15 s (statusLag); the console of nfs-1 said new while the console of nfs-3 said old, for 32.4 s, from 21.8 s to 54.2 s (before any fault); other pairs of views that disagree: 1",
      ],
      [
        "unknown: the console of nfs-1 never showed its configuration; the console of nfs-2 never showed its configuration; the console of nfs-3 never showed its configuration",
      ],
    ]
  `)
})

test('a configuration that becomes unreadable is missing evidence', () => {
  expect(judged(100, 15)).toEqual([expect.stringMatching(/^unknown: .*stopped showing a readable configuration/)])
})
