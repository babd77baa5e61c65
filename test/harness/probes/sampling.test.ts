// A slow probe samples on a schedule, and more often while it fails, so that a recovery is noticed quickly.
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { AccessError } from '../../../harness/access.ts'
import { startClock } from '../../../harness/time/clock.ts'
import type { SampleEvent } from '../../../harness/history/history.ts'
import { isSilence, sampleEvery, shortly } from '../../../harness/probes/sampling.ts'
import { Unreadable } from '../../../harness/unreadable.ts'

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'hrtime'] })
})
afterEach(() => {
  vi.useRealTimers()
})

test('it samples at every tick while it fails, then once a period', async () => {
  const answers = ['down', 'down', 'up', 'up', 'up']
  const samples = await looked(answers.length, async () => {
    const answer = answers.shift()
    if (answer === 'down') throw new AccessError('unreachable', 'no route')
    return answer
  })
  expect(samples.map(({ value, error }) => value ?? error)).toEqual(['unreachable', 'unreachable', 'up', 'up', 'up'])
  expect(samples.map(({ t }) => t)).toEqual([0, 20, 40, 140, 240])
})

test('a slow sample skips those that fall due meanwhile', async () => {
  let underWay = 0
  let most = 0
  await looked(2, async () => {
    underWay += 1
    most = Math.max(most, underWay)
    await new Promise(resolve => {
      setTimeout(resolve, 150)
    })
    underWay -= 1
    return 'up'
  })
  expect(most).toBe(1)
})

/** Every 100 ms, every 20 ms while it fails. */
async function looked(times: number, observe: () => Promise<unknown>): Promise<SampleEvent[]> {
  const stop = new AbortController()
  const samples: SampleEvent[] = []
  sampleEvery(
    100,
    { probe: 'console', node: 'primary-node' },
    observe,
    {
      clock: startClock(),
      emit: sample => void samples.push({ type: 'sample', ...sample } as SampleEvent),
      signal: stop.signal,
    },
    20,
  )
  while (samples.length < times) await vi.advanceTimersByTimeAsync(10)
  stop.abort()
  return samples
}

test('an answer that Haywire does not understand is no sign of a lost node', () => {
  const errors = [new Unreadable('it shows "Impaired"'), new AccessError('broken', 'closed')]
  expect(errors.map(error => isSilence(shortly(error)))).toEqual([false, true])
})
