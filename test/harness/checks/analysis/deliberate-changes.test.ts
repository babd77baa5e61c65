// A product must keep what a scenario's command has changed, on every node, and nothing else may change.
import { expect, test } from 'vitest'
import { deliberateChanges } from '../../../../harness/checks/analysis/deliberate-changes.ts'
import type { StateSnapshot } from '../../../../harness/checks/analysis/snapshots.ts'
import { sameOutputAfterRecovery } from '../../../../harness/checks/recovery/same-output-after-recovery.ts'
import { sample, viewOf } from '../literal.ts'

/** One letter for each node. */
const shown = (values: string, at: StateSnapshot['at'] = 'after'): StateSnapshot[] =>
  values.split('').map((ntp, index) => ({ t: 0, at, reading: 'r', called: 'r', node: `n${index}`, facts: { ntp } }))

test.for([
  ['aa', 'ba', 'bb', 'pass'],
  ['aa', 'ba', 'ba', 'fail'],
  ['aa', 'ba', 'ba', 'pass', 'per node'],
  ['aa', 'ba', 'aa', 'fail', 'per node'],
  ['aa', 'bb', 'aa', 'fail'],
  ['aa', 'aa', 'bb', 'fail'],
  ['bb', 'bb', 'bb', 'fail'],
])('from aa to %s, by the command to %s, and in the end %s: %s', ([before, after, end, verdict, scope]) => {
  const baseline = shown('aa', 'before')
  const changed = deliberateChanges(
    { baseline, before: shown(before), after: shown(after) },
    [],
    () => scope === 'per node',
  )
  const samples = [...baseline, ...shown(end)].map(({ node = '', ...value }, index) =>
    sample(index, 'face', value, { node }),
  )
  const view = viewOf({}, samples, { t: 1500, type: 'step', step: 's', phase: 'end', title: 'changed', changed })
  expect(sameOutputAfterRecovery.judge(view).verdict).toBe(verdict)
})
