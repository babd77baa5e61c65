// The edges of the tolerances for writes without quorum, which is lost from 10.1 s to 50 s.
import { expect, test } from 'vitest'
import type { LimitValues } from '../../../../harness/history/history.ts'
import { noWriteWithoutQuorum } from '../../../../harness/systems/generic/quorum/no-write-without-quorum.ts'
import { refused, twoOff, viewOf, write } from '../../systems/generic/quorum/minority.ts'
import { outcome } from './outcome.ts'

const acknowledged = (sent: number, answered: number, bounds: LimitValues = {}): string[] =>
  outcome(noWriteWithoutQuorum.judge(viewOf([twoOff, refused, write(sent, answered, 'ok')], { bounds })))

test('a stated demotion limit allows writes until then, and none after', () => {
  expect(acknowledged(15, 16, { giveUpMs: 5000 })).toEqual(['pass', 'writes-until-demotion'])
  expect(acknowledged(15.2, 16, { giveUpMs: 5000 })).toEqual(['fail'])
  expect(acknowledged(10.2, 10.3)).toEqual(['fail'])
})

test.each([{ tookMs: 8000 }, { detail: 'after 8 s' }])('quorum may be back once the heal has begun: %j', length => {
  const slowly = twoOff.map(event => (event.t === 50_000 ? { ...event, ...length } : event))
  const answeredAt = (seconds: number): string[] =>
    outcome(noWriteWithoutQuorum.judge(viewOf([slowly, refused, write(40, seconds, 'ok')])))
  expect([answeredAt(41.9), answeredAt(42.1), acknowledged(48, 49)]).toEqual([['fail'], ['pass'], ['fail']])
})
