// A host that many processes share is late for those that answer, however punctual the probes are.
import { expect, test } from 'vitest'
import { Crowd, watchCrowd } from '../../../harness/probes/cpu-wait.ts'

const waitMs = (...trials: { share: number; seconds: number }[]): number => {
  const crowd = new Crowd()
  for (const { share, seconds } of trials) for (let second = 0; second < seconds; second += 1) crowd.tell(share)
  return crowd.waitMs()
}

test('an answer of 50 ms comes as much later as trials waited', () => {
  expect(waitMs({ share: 0, seconds: 10 })).toBe(0)
  expect(waitMs({ share: 3, seconds: 10 })).toBe(150)
  expect(waitMs({ share: 14, seconds: 10 })).toBe(700)
})

test('a burst of 3 s does not count, nor does what is over for 10 s', () => {
  expect(waitMs({ share: 1, seconds: 7 }, { share: 19, seconds: 3 })).toBeLessThan(500)
  expect(waitMs({ share: 29, seconds: 20 }, { share: 0, seconds: 10 })).toBe(0)
})

test('trials are reported until the signal aborts', async () => {
  const stop = new AbortController()
  const crowd = watchCrowd(stop.signal)
  await expect.poll(() => crowd.waitMs()).toBeGreaterThan(0)
  stop.abort()
})
