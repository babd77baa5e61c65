// The wait for one primary ends early for a lasting split brain, and for nothing else.
import { expect, test } from 'vitest'
import { timeoutsFor } from '../../../harness/systems/described/limits.ts'
import { onePrimaryPoll } from '../../../harness/systems/described/one-primary-poll.ts'
import { eventually } from '../../../harness/time/eventually.ts'

/** Each poll is 40 s after the one before. A letter is a node that is primary. */
function waitThrough(...polls: string[]): Promise<unknown> {
  let poll = -1
  const judge = onePrimaryPoll('70s', () => poll * 40_000)
  const look = async () => {
    const primaries = polls[++poll]?.split('') ?? []
    return judge(primaries, primaries.join(' and '))
  }
  return eventually('one primary', look, { within: '610s', every: '1ms', signal: new AbortController().signal })
}

test('two primaries that last end the wait, even if one would step down later', async () => {
  await expect(waitThrough('ab', 'ab', 'ab', 'b')).rejects.toMatchObject({
    name: 'NotObserved',
    observations: [{ observed: 'a and b' }, { observed: 'a and b for 70 s, which is a split brain' }],
  })
})

test.each([
  ['a slow failover', ['', '', '', '', 'b']],
  ['a short overlap', ['ab', 'ab', 'b']],
  ['two short overlaps', ['ab', 'ab', '', 'ab', 'ab', 'b']],
])('%s is waited for', async (_, polls) => {
  await expect(waitThrough(...polls)).resolves.toMatchObject({ value: ['b'] })
})

test.each([{ stepDownMs: 120_000 }, { letGoMs: 120_000 }])('an overlap that %o allows is waited for', bounds => {
  expect(timeoutsFor({ twin: false, bounds }).twoPrimaries).toBe('130s')
})
