// Log lines must match in order, whatever comes between them.
import { expect, test } from 'vitest'
import { firstMissing } from '../../../../../harness/systems/expressway/expectations/logged.ts'

test('the first line that does not come after those before it', () => {
  const seen = ['Starting', 'peers', 'Starting', 'done']
  expect([
    firstMissing(seen, [/Starting/, /done/]),
    firstMissing(seen, [/done/, /Starting/]),
    firstMissing(seen, [/Starting/, /Starting/, /Starting/]),
  ]).toEqual([undefined, /Starting/, /Starting/])
})
