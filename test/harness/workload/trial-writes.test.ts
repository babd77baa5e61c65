// Only a `write` that is acknowledged and never listed ends a scenario before its first fault.
import { expect, test } from 'vitest'
import { unlistedTrialWrites } from '../../../harness/workload/trial-writes.ts'
import { simulateTime, untilEnd } from '../../until-end.ts'

test.each<[string, string, (written: string[]) => Promise<string[]>, boolean]>([
  ['stores nothing', 'ok', async () => [], true],
  ['stores everything', 'ok', async written => written, false],
  ['loses its first records', 'ok', async written => written.slice(3), false],
  ['reads from a replica that lags 10 s', 'ok', async written => written.slice(0, -10), false],
  ['is refused', 'fail', async () => [], false],
  ['cannot read', 'ok', () => Promise.reject(new Error('no answer')), false],
])('a client that %s', async (_, phase, list, isReported) => {
  simulateTime()
  const written: string[] = []
  const create = async (name: string): Promise<{ phase: string }> => {
    written.push(name)
    return { phase }
  }
  const unlisted = await unlistedTrialWrites({ create, names: () => list(written) }, 'hw-', untilEnd())
  expect(unlisted).toEqual(isReported ? written : [])
})
