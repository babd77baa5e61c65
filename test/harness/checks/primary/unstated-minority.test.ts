// Without a stated limit for demotion, a primary that never steps down without a majority fails.
import { expect, test } from 'vitest'
import { noPrimaryWithoutQuorum } from '../../../../harness/checks/primary/no-primary-without-quorum.ts'
import { nobodyStates } from '../../../../harness/scenario/scenario.ts'
import { fault, heal, sample, viewOf } from '../literal.ts'

const minute = Array.from({ length: 600 }, (_, index) => index * 100)

/** One of two nodes is cut off from 10 s to 50 s, and the other has what it holds until then. */
function judged(until: number, source = nobodyStates) {
  const check = noPrimaryWithoutQuorum({
    statement: '',
    what: 'the service',
    holders: () => ({
      held: new Map([['secondary-node', minute.map(t => ({ t, end: t, value: t < until * 1000 }))]]) as never,
      missing: [],
    }),
  })
  const view = viewOf({ giveUpMs: 600_000 }, fault(10, 'isolate'), sample(30, 'flight', {}), heal(50, 'isolate'))
  return check.judge({ ...view, begin: { ...view.begin, boundSources: { giveUpMs: source } } as never })
}

test('it gave up after 20 s', () => expect(judged(30).verdict).toBe('pass'))

test('it never did', () =>
  expect(judged(Infinity)).toMatchObject({
    verdict: 'fail',
    why: expect.stringContaining('secondary-node held the service from 10.2 s to 49.9 s, and did not stop in 39.9 s'),
  }))

test('a stated limit that is longer than the partition leaves it open', () =>
  expect(judged(Infinity, 'the target file').verdict).toBe('unknown'))
