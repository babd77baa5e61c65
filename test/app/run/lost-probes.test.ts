// A run stops when its probes crash, but not in the middle of what no heal could undo.
import { expect, test } from 'vitest'
import { stopIfProbesCrash } from '../../../app/run/lost-probes.ts'
import { memoryTarget } from '../../memory-cluster.ts'

test.for([
  { how: 'an ordinary scenario is stopped at once', crash: 'killed', running: {}, stops: [true, true] },
  { how: 'a teardown is finished first', crash: 'killed', running: { destroys: 'for good' }, stops: [false, true] },
  { how: 'a case by hand is finished first', crash: 'killed', running: { byHand: true }, stops: [false, true] },
  { how: 'probes that were asked to end stop nothing', crash: undefined, running: {}, stops: [false, false] },
])('$how', async ({ crash, running, stops }) => {
  let isStopped = false
  let end
  const runner = { tell: message => void (isStopped = message === 'interrupt'), onEnded: heard => void (end = heard) }
  const scenarios = [{ id: 'a' }, { id: 'b', ...running }, { id: 'c' }].map(one => ({ needs: [], ...one }))
  const ended = Promise.resolve({ crash })
  stopIfProbesCrash({ ended }, { runner, target: { ...memoryTarget, twin: false }, scenarios } as never)
  end({ id: 'a' })
  await ended
  const atOnce = isStopped
  end({ id: 'b' })
  expect([atOnce, isStopped]).toEqual(stops)
})
