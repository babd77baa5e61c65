// The edges of the tolerances for writes without quorum, which is lost from 10.1 s to 50 s.
import { expect, test } from 'vitest'
import type { LimitValues } from '../../../harness/history/history.ts'
import { noWriteWithoutQuorum } from '../../../harness/systems/described/quorum/no-write-without-quorum.ts'
import { refused, twoOff, viewOf, write } from '../../systems/described/minority.ts'
import { outcome } from './outcome.ts'

const acknowledged = (sent: number, answered: number, bounds: LimitValues = {}): string[] =>
  outcome(noWriteWithoutQuorum.judge(viewOf([twoOff, refused, write(sent, answered, 'ok')], { bounds })))

test('a stated demotion limit allows writes until then, and none after', () => {
  expect(acknowledged(15, 16, { giveUpMs: 5000 })).toEqual(['pass', 'writes-until-demotion'])
  expect(acknowledged(15.2, 16, { giveUpMs: 5000 })).toEqual(['fail'])
  expect(acknowledged(10.2, 10.3)).toEqual(['fail'])
})

test('a write may be acknowledged in the last 3 s before the heal, and no earlier', () => {
  expect(acknowledged(45, 47.1)).toEqual(['pass', 'acknowledged-during-heal'])
  expect(acknowledged(48, 49)).toEqual(['pass', 'acknowledged-during-heal'])
  expect(acknowledged(45, 46.9)).toEqual(['fail'])
  expect(acknowledged(45, 50.1)).toEqual(['pass'])
})
