// Amounts with units are read exactly, and written so that they read back the same.
import { expect, test } from 'vitest'
import { formatAmount, parseAmount } from '../../harness/units.ts'

test.each([
  ['0s', 'ms', 0],
  ['150ms', 'ms', 150],
  ['1234ms', 'ms', 1234],
  ['1.1s', 'ms', 1100],
  ['90s', 'ms', 90_000],
  ['2min', 'ms', 120_000],
  ['3h', 'ms', 10_800_000],
  ['24d', 'ms', 2_073_600_000],
  ['200MiB', 'MiB', 200],
  ['2GiB', 'MiB', 2048],
  ['0.5GiB', 'GiB', 0.5],
  ['1.5/s', '/s', 1.5],
] as const)('%s is read and written', (text, unit, amount) => {
  expect([parseAmount(text, unit), formatAmount(amount, unit)]).toEqual([amount, text])
})

test.each([
  ['40 s', 'ms', 40_000],
  ['40 Seconds', 'ms', 40_000],
  ['5m', 'ms', 300_000],
  ['1m30s', 'ms', 90_000],
  ['1 min 30 sec', 'ms', 90_000],
  ['512mib', 'GiB', 0.5],
  ['30 / minute', '/s', 0.5],
] as const)('%s is read', (text, unit, amount) => {
  expect(parseAmount(text, unit)).toBe(amount)
})

test.each(['', '40', 's', '-1s', '40 000 ms', '1,5s', '1e3s', '1min30', '3/s', '2GiB', '2 months', '1constructor'])(
  '%j is not a duration',
  text => {
    expect(parseAmount(text, 'ms')).toBeUndefined()
  },
)
