// Flags take durations as a target file does.
import { expect, test } from 'vitest'
import { minutes } from '../../../app/cli/options.ts'

test.each([
  ['30min', 30],
  [' 8 H ', 480],
  ['1h30m', 90],
  ['1.1h', 66],
  ['2d', 2880],
])('%j is %i minutes', (text, count) => {
  expect(minutes(text)).toBe(count)
})

test.each([
  ['30', 'Expected a duration such as 30min or 8h.'],
  ['0h', 'Expected a duration such as 30min or 8h.'],
  ['90s', 'Expected whole minutes, such as 30min or 8h.'],
])('%j is refused', (text, why) => {
  expect(() => minutes(text)).toThrow(why)
})
