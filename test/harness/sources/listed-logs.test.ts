// A value has the log lines that its command lists, and no stray ones.
import { test } from 'vitest'
import { withListedLogs } from '../../../harness/sources/listed-logs.ts'

const [crash, stray] = ['Dec 30 00:20:11 a syncd[8]: segfault\n', 'Dec 30 00:21:00 a sshd[9]: login\n']

test.concurrent.for<[string, string, string | null]>([
  [crash, crash, `Crashes\n${crash}`],
  [crash + stray, crash, `Crashes\n${crash}`],
  [stray, '', 'Crashes\n'],
  [stray, stray.replace(':00', ':01'), 'Crashes\n'],
  [crash, crash + stray, null],
])('%j and then %j give the value %j', async ([first, second, value], { expect, signal }) => {
  const withoutLog = { text: 'Crashes\n', otherReadings: [{ doubt: '', text: `Crashes\n${first}` }] }
  const output = await withListedLogs(
    {},
    {},
    async ({ exitCode }) => (exitCode ? { text: `Crashes\n${second}` } : withoutLog),
    signal,
  )
  expect(output.unanswered ? null : output.text).toBe(value)
})
