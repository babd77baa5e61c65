// A scenario ends only when no kept-alive connection hangs any more.
import { expect, test } from 'vitest'
import { noKeptConnectionHangs } from '../../../app/scenario/kept-connections.ts'

test('a connection whose last request went unanswered is waited for', async () => {
  const endpoint = { name: 'web', host: '127.0.0.1', port: 80, everyMs: 100, kept: { timeoutMs: 60_000 } }
  const answers = [1000, 9000]
  const facts = { lastLook: () => 9000, lastAnswer: () => answers.shift() }
  await noKeptConnectionHangs([endpoint], facts, new AbortController().signal)
  expect(answers).toEqual([])
})
