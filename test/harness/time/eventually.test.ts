// A wait ends when its condition holds, at its timeout or when aborted, and reports what it observed.
import { setTimeout as pause } from 'node:timers/promises'
import { beforeEach, describe, expect, test } from 'vitest'
import { AccessError } from '../../../harness/access.ts'
import { always, eventually, observeOnce, type PollResult } from '../../../harness/time/eventually.ts'
import { simulateTime } from '../../until-end.ts'

beforeEach(simulateTime)

const signal = new AbortController().signal

/** Returns these results in turn, and then repeats the last one. */
function samples(...answers: (Partial<PollResult<number>> | Error)[]): {
  look: () => Promise<PollResult<number>>
  taken(): number
} {
  let taken = 0
  return {
    taken: () => taken,
    look: async () => {
      const answer = answers[Math.min(taken, answers.length - 1)] ?? {}
      taken += 1
      if (answer instanceof Error) throw answer
      return { value: taken, satisfied: false, observed: 'no', ...answer }
    },
  }
}

test('eventually returns the first poll result that satisfies', async () => {
  const { look: observe, taken } = samples({}, {}, { satisfied: true, observed: 'yes' })
  expect(await eventually('it', observe, { within: '5s', every: '1ms', signal })).toMatchObject({
    value: 3,
    observed: 'yes',
  })
  expect(taken()).toBe(3)
})

test('a poll that the test host aborted hides no earlier observation', async () => {
  const changed = new AccessError('host-changed', 'a network interface came')
  const failing = (...answers: (Partial<PollResult<number>> | Error)[]) =>
    eventually('it', samples(...answers).look, { within: '20ms', every: '1ms', signal })
  await expect(failing({}, changed)).rejects.toMatchObject({ blind: undefined, observations: [{ observed: 'no' }] })
  await expect(failing(changed)).rejects.toMatchObject({ blind: changed })
})

test('a poll that throws is logged, and polling continues', async () => {
  const { look: observe } = samples(new Error('refused'), { satisfied: true })
  await eventually('it', observe, { within: '5s', every: '1ms', signal })
  await expect(
    eventually('it', samples(new Error('refused')).look, { within: '20ms', every: '1ms', signal }),
  ).rejects.toThrow('could not check: refused')
})

test('at its timeout it fails and lists the distinct observations in order', async () => {
  const { look: observe } = samples({ observed: 'one' }, { observed: 'one' }, { observed: 'two' })
  const failure = (await eventually('the VIP answers', observe, { within: '500ms', every: '1ms', signal }).catch(
    (error: unknown) => error as Error,
  )) as Error
  expect(failure).toMatchObject({ name: 'NotObserved', observations: [{ observed: 'one' }, { observed: 'two' }] })
  expect(failure.message).toMatch(/not within 500ms: the VIP answers\n.*: one\n.*: two$/)
})

test('a poll that hangs is aborted at the timeout', async () => {
  const hangs = (limit: AbortSignal): Promise<PollResult<number>> =>
    new Promise((_, reject) => {
      limit.addEventListener('abort', () => reject(new Error('ended')))
    })
  await expect(eventually('it', hangs, { within: '30ms', signal })).rejects.toThrow('not within 30ms: it')
})

test('a poll that succeeds after the timeout does not count', async () => {
  const late = (limit: AbortSignal): Promise<PollResult<number>> =>
    new Promise(resolve => {
      limit.addEventListener('abort', () => {
        resolve({ value: 1, satisfied: true, observed: 'late' })
      })
    })
  await expect(eventually('it', late, { within: '30ms', signal })).rejects.toThrow(
    /^not within 30ms: it\n.*: late, too late$/,
  )
})

test('when aborted, it rejects with the reason and stops polling', async () => {
  const stop = new AbortController()
  const { look: observe, taken } = samples({})
  const waiting = eventually('it', observe, { within: '5s', every: '4s', signal: stop.signal })
  stop.abort(new Error('interrupted'))
  await expect(waiting).rejects.toThrow('interrupted')
  expect(taken()).toBe(1)
})

test('a change triggers the next poll immediately', async () => {
  const { look: observe } = samples({}, { satisfied: true })
  const { tookMs } = await eventually('it', observe, {
    within: '9s',
    every: '8s',
    signal,
    changed: async () => undefined,
  })
  expect(tookMs).toBe(0)
})

test('always polls to the end, and fails at the first poll that does not satisfy', async () => {
  const good = samples({ satisfied: true })
  expect((await always('it', good.look, { for: '30ms', every: '5ms', signal })).tookMs).toBeGreaterThanOrEqual(30)
  expect(good.taken()).toBeGreaterThan(1)
  const bad = samples({ satisfied: true }, { observed: 'gone' }, { satisfied: true })
  await expect(always('it', bad.look, { for: '5s', every: '1ms', signal })).rejects.toThrow(
    /not true for 5s, failed after .*: it\n(.*\n)?.*gone/,
  )
  expect(bad.taken()).toBe(2)
})

test('always treats a poll that throws as a failure', async () => {
  await expect(always('it', samples(new Error('refused')).look, { for: '1s', signal })).rejects.toThrow(
    'could not check: refused',
  )
})

test('observeOnce polls once', async () => {
  const { look: observe, taken } = samples({ observed: 'not yet' }, { satisfied: true })
  await expect(observeOnce('it', observe, signal)).rejects.toThrow(/^it: not as expected\n {2}0 ms – .*: not yet$/)
  expect(taken()).toBe(1)
})

describe('slow polls', () => {
  /** Each poll takes 12 s, and shows the state at its beginning. The condition holds from `sinceMs`. */
  function visiting(sinceMs: number, { within = '20s', pollWithin = '1min' } = {}) {
    const started = performance.now()
    const visit = async (signal: AbortSignal) => {
      const satisfied = performance.now() - started >= sinceMs
      await pause(12_000, undefined, { signal })
      return { value: undefined, satisfied, observed: satisfied ? 'there' : 'missing' }
    }
    return eventually('it', visit, { within, pollWithin, signal } as never)
  }

  test('one that takes longer than the whole limit counts', async () => {
    expect(await visiting(0, { within: '5s' })).toMatchObject({ observed: 'there' })
  })

  test('a change just before the limit is seen, although the poll under way misses it', async () => {
    expect(await visiting(19_000)).toMatchObject({ observed: 'there' })
  })

  test('the first poll that begins after the limit is the last', async () => {
    await expect(visiting(25_000)).rejects.toMatchObject({ unseen: false, observations: [{ observed: 'missing' }] })
  })

  test('an earlier result does not decide if the test host aborts the last poll', async () => {
    const changed = new AccessError('host-changed', 'a network interface came')
    const waiting = eventually('it', samples({}, changed).look, { within: '20ms', pollWithin: '1s', signal })
    await expect(waiting).rejects.toMatchObject({ blind: changed })
  })

  test('one that hangs ends at its own timeout', async () => {
    await expect(visiting(0, { pollWithin: '11s' })).rejects.toMatchObject({ name: 'NotObserved', unseen: true })
  })
})
