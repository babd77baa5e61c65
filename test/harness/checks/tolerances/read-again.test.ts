// How long a page may differ after the recovery, from the scenario's readings to the verdict.
import { expect, test, vi } from 'vitest'
import { StateSnapshots } from '../../../../app/scenario/state-snapshots.ts'
import { scenariosOf } from '../../../../harness/check.ts'
import { sameOutputAfterRecovery } from '../../../../harness/checks/recovery/same-output-after-recovery.ts'
import { readHistory } from '../../../../harness/history/history.ts'
import { runFiles } from '../../../run-files.ts'
import { timeStandsStill, untilEnd } from '../../../until-end.ts'
import { outcome } from './outcome.ts'

test.each([
  [0, ['pass']],
  [52, ['pass', 'same-when-read-again']],
  [62, ['fail']],
])('on a twin, an alarm that stays for %i s', async (seconds, expected) => {
  const { folder, history } = runFiles()
  let alarms = ''
  const snapshots = new StateSnapshots({
    history,
    twin: true,
    mayDiffer: [],
    table: [{ name: 'alarms', called: 'the alarms' }],
    read: async (_, found) =>
      found({ reading: 'alarms', called: 'the alarms', source: 'its manual', told: '', facts: { alarms } }),
  })
  await snapshots.before(untilEnd())
  timeStandsStill()
  if (seconds > 0) alarms = 'no peer'
  setTimeout(() => (alarms = ''), seconds * 1000)
  const after = snapshots.after(untilEnd())
  await vi.advanceTimersByTimeAsync(70_000)
  await after
  const views = scenariosOf(readHistory(`${folder}/history.jsonl`))
  expect(views.map(view => outcome(sameOutputAfterRecovery.judge(view)))).toEqual([expected])
})
