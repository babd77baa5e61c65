// The test host counts as idle after a period without delays, and the wait for that has a timeout.
import { expect, test } from 'vitest'
import { waitForIdleHost } from '../../../harness/host/host-pace.ts'

test('less than ten seconds show nothing', async () => {
  expect(await waitForIdleHost({ within: '300ms', signal: new AbortController().signal })).toBe(false)
})

test('the wait is ended by its signal, for its reason', async () => {
  const interrupt = new AbortController()
  const waiting = waitForIdleHost({ within: '1min', signal: interrupt.signal })
  interrupt.abort(new Error('interrupted'))
  await expect(waiting).rejects.toThrow('interrupted')
})
