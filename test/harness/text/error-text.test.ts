// An error's text names its cause.
import { setTimeout as pause } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { textOf } from '../../../harness/text/error-text.ts'

test('an aborted wait says why it was aborted', async () => {
  const signal = AbortSignal.abort(new Error('a split brain is proven'))
  expect(await pause(1000, undefined, { signal }).catch(textOf)).toBe('a split brain is proven')
})
