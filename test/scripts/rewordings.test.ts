import { expect, test } from 'vitest'
import { readTries } from '../../scripts/simulators/lab.ts'
import { resultOf, trialFor } from '../../scripts/simulators/rewordings.ts'

test('18 seeds try each simulator three times healthy, and with each of its three defects', () => {
  const trials = Array.from({ length: 18 }, (_, index) => trialFor(index + 1, readTries()))
  const counted = Map.groupBy(trials, ({ system, broken }) => `${system} ${broken ?? 'healthy'}`)
  expect([...counted.values()].map(({ length }) => length).toSorted((a, b) => a - b)).toEqual([
    ...Array(9).fill(1),
    ...Array(3).fill(3),
  ])
})

test.for([
  [0, 'right', 'wrong'],
  [1, 'wrong', 'right'],
  [2, 'wrong', 'wrong'],
  [3, 'inconclusive', 'inconclusive'],
  [4, 'inconclusive', 'inconclusive'],
  [5, 'wrong', 'wrong'],
] as const)('exit %i is %s if healthy, and %s if broken', ([exitCode, ...results]) => {
  expect([false, true].map(isBroken => resultOf({ stdout: '{}', exitCode }, isBroken))).toEqual(results)
})

test('a simulator that does not start has caught no defect', () => {
  expect(resultOf({ stdout: '', exitCode: 1 }, true)).toBe('wrong')
})
