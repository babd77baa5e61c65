// Whatever an attempt is rejected with becomes one word, or a sentence of its own: always text.
import { expect, test } from 'vitest'
import { limited } from '../../../harness/time/deadline.ts'
import { wireWord } from '../../../harness/endpoints/wire-error.ts'

const withCode = (code, message = 'x') => Object.assign(new Error(message), { code })

test.each([
  [withCode('ECONNREFUSED'), 'refused'],
  [withCode('ERR_STREAM_PREMATURE_CLOSE'), 'reset'],
  [withCode('DEPTH_ZERO_SELF_SIGNED_CERT'), 'certificate DEPTH_ZERO_SELF_SIGNED_CERT'],
  [withCode('EMFILE'), 'EMFILE'],
  [withCode(7, 'exit code 7'), 'exit code 7'],
  [new Error('socket hang up'), 'reset'],
  [new DOMException('broken off', 'AbortError'), 'broken off'],
  ['no error at all', 'no error at all'],
])('%s: %s', (error, word) => expect(wireWord(error)).toBe(word))

test('a time limit that has passed is a timeout', async () => {
  using limit = limited(1)
  await new Promise(resolve => limit.signal.addEventListener('abort', resolve))
  expect(wireWord(limit.signal.reason)).toBe('timeout')
})
