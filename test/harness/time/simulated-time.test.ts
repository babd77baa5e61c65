// Simulated time covers the timers of node:timers/promises, and ends with its test.
import { setTimeout as pause } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { simulateTime } from '../../until-end.ts'

const realPause = pause

test('a day passes at once, and exactly', async () => {
  simulateTime()
  const started = performance.now()
  await pause(86_400_000)
  expect(performance.now() - started).toBe(86_400_000)
})

test('the next test has real timers again', () => {
  expect(pause).toBe(realPause)
})
