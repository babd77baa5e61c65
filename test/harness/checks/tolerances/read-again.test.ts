// How long a page may differ after the recovery, from the scenario's readings to the verdict.
import { expect, test, vi } from 'vitest'
import { StateSnapshots } from '../../../../app/scenario/state-snapshots.ts'
import { scenariosOf } from '../../../../harness/check.ts'
import { sameOutputAfterRecovery } from '../../../../harness/checks/recovery/same-output-after-recovery.ts'
import { readHistory } from '../../../../harness/history/history.ts'
import { runFiles } from '../../../run-files.ts'
import { timeStandsStill, untilEnd } from '../../../until-end.ts'
import { judgeBy } from '../../../../harness/checks/judge.ts'
import { viewOf } from '../literal.ts'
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

test.each([
  [1, 'fail'],
  [700, 'unknown'],
])('a page that times out twice while tasks wait %i ms for a CPU: %s', (waitMs, verdict) => {
  const page = { reading: 'alarms', called: 'the alarms' }
  const timedOut = { ...page, at: 'after', unread: 'no answer within 60 s', waitedMs: 60_000, readAgain: true }
  const view = viewOf({ hostCrowdedMs: 150 }, [
    { t: 1000, type: 'sample', probe: 'face', value: { ...page, at: 'before', facts: { alarms: '' } } },
    { t: 129_000, type: 'sample', probe: 'host', value: { lateMs: 3, waitMs } },
    { t: 130_000, type: 'sample', probe: 'face', value: timedOut },
  ])
  expect(judgeBy([sameOutputAfterRecovery], view, [sameOutputAfterRecovery.name])).toMatchObject([{ verdict }])
})
