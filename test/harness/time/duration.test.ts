// Durations: read as people write them, said as people say them.
import { expect, test } from 'vitest'
import { milliseconds, sayDuration, sayMs } from '../../../harness/time/duration.ts'

test.each([
  ['250ms', 250],
  ['30s', 30_000],
  ['1.5s', 1500],
  ['2min', 120_000],
  ['1h', 3_600_000],
  ['1min 30 s', 90_000],
  ['0ms', 0],
])('%s is %i ms', (text, ms) => {
  expect(milliseconds(text)).toBe(ms)
})

test.each(['', '30', 30, '-1s', '1MiB', 's', '1.s', '1e3ms'])('%j is no duration', text => {
  expect(() => milliseconds(text)).toThrow(RangeError)
})

test.each([
  [12, '12 ms'],
  [999.4, '999 ms'],
  [1500, '1.5 s'],
  [2000, '2 s'],
  [12_345, '12.35 s'],
  [123_456, '123.5 s'],
])('%d ms is said as %s', (ms, text) => {
  expect(sayMs(ms)).toBe(text)
})

test.each([
  ['157000ms', '2min 37s'],
  ['180000ms', '3min'],
  ['67012ms', '67s'],
  ['1500ms', '1.5s'],
  ['250ms', '250ms'],
  ['120s', '120s'],
])('people read %s as %s', (duration, text) => {
  expect(sayDuration(duration)).toBe(text)
})
