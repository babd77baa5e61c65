// An expectation that all systems share says what was missing when it fails.
import { once } from 'node:events'
import { expect, test } from 'vitest'
import { expectWritten } from '../../../../harness/systems/shared/expectations.ts'
import { stepsOf } from '../../../steps-of.ts'

test('a wait for a write that times out says that none was acknowledged', async () => {
  const workload = {
    acknowledgedOnce: (signal: AbortSignal) => once(signal, 'abort').then(() => signal.throwIfAborted()),
    unlisted: () => Promise.reject(new Error('not asked')),
  }
  const asked = { title: 'clients can write', thing: 'record', within: '50ms' } as const
  expect(await stepsOf(story => expectWritten({ story, workload }, asked))).toEqual([
    'fail: could not check: no record was acknowledged',
  ])
})
