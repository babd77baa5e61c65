// The time from a heal until a check holds, however long Haywire waits before the step.
import { setTimeout as pause } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { sayMeasured } from '../../../../harness/history/timing.ts'
import { Stopwatch } from '../../../../harness/systems/shared/source-steps/stopwatch.ts'
import { simulateTime, untilEnd } from '../../../until-end.ts'

type State = (seconds: number) => boolean | null | string

/** The heal begins at 0 s, and its command returns at 8 s. A text is the node that gives a good answer. */
test.for<[string, State, string]>([
  ['in time', s => s >= 2, 'pass. Measured: 2 s, limit 5 s'],
  ['late', s => s >= 20, 'fail. Measured: 20 s, limit 5 s'],
  ['after its step has begun', s => s >= 30, 'fail. Measured: 30 s, limit 5 s'],
  ['never', () => false, 'fail. Still not met after 35.25 s, limit 5 s'],
  ['stale at first', s => s < 3 || s >= 20, 'fail. Measured: 20 s, limit 5 s'],
  ['only while stale', s => s < 3, 'fail. Still not met after 35.25 s, limit 5 s'],
  ['after a silence', s => s < 1 || s >= 20 || null, 'it began to hold between 0 ms and 20 s; until then, no answer'],
  ['on another node at first', s => s >= 20 || 'b', 'it began to hold between 0 ms and 20 s'],
  ['for a while', s => s >= 1 && s < 9, 'it held after 1 s, but no longer at this step: false'],
])('a check that holds %s', async ([, state, result]) => {
  const watch = await watched(state, 25)
  const said = await watch.result(untilEnd()).then(
    ({ satisfied }) => `${satisfied ? 'pass' : 'fail'}. ${sayMeasured(watch.timing)}`,
    (error: Error) => error.message,
  )
  expect([said, watch.missed()]).toEqual([result, undefined])
})

test.for<[string, State, number, string | undefined]>([
  ['is overdue', () => false, 9, 'false'],
  ['came late', s => s >= 7, 9, 'true'],
  ['still has time', () => false, 4, undefined],
  ['came in time', s => s >= 2, 9, undefined],
  ['has no answer', s => (s < 2 ? false : null), 9, undefined],
])('a case ends before the turn of a check that %s', async ([, state, seconds, missed]) => {
  expect((await watched(state, seconds)).missed()).toBe(missed)
})

async function watched(state: State, seconds: number): Promise<Stopwatch> {
  simulateTime()
  const zero = performance.now() + 3000
  const now = () => Math.round(performance.now() - zero)
  const look = async () => {
    const found = state(now() / 1000)
    if (found === null) throw new Error('no answer')
    return { value: [{ where: found === 'b' ? 'b' : 'a' }], satisfied: Boolean(found), observed: String(found) }
  }
  const heals = [-9000, 8000].map(t => ({ type: 'fault', phase: 'healed', t, tookMs: 8000 }))
  const watch = new Stopwatch(look, 5000, { action: 'heal', signal: untilEnd() }, { now, events: () => heals })
  await pause(3000 + seconds * 1000)
  return watch
}
