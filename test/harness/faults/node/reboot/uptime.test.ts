// An uptime is read in full, or not at all.
import { expect, test } from 'vitest'
import { parseUptime } from '../../../../../harness/faults/node/reboot/uptime.ts'

test.for<[string, number]>([
  [' 93.5\r\n', 93.5],
  ['3 days, 4:05:06', 273_906],
  ['4:05', 14_700],
  ['1 week, 2 Hours and 5 minutes', 612_300],
  ['0 day(s), 1 hour(s), 2 second(s)', 3602],
  ['1d2h3m', 93_780],
])('%j is %d s', ([text, seconds]) => {
  expect(parseUptime(text)).toBe(seconds * 1000)
})

test.for(['', '2 months, 5 minutes', '3 Tage, 4:05', '2026-01-02 10:15', '500 ms', '1.02:03:04'])(
  '%j is refused',
  text => {
    expect(parseUptime(text)).toBeUndefined()
  },
)
