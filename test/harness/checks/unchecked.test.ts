// A check that consists of assertions is not checked if all of them were skipped, and judged by any that was made.
import { expect, test } from 'vitest'
import { judgeScenario } from '../../../harness/systems/checks.ts'
import { step, viewOf } from './literal.ts'

const left = {
  t: 1000,
  type: 'step',
  step: 's#1',
  phase: 'end',
  title: 'x',
  check: 'gui-as-documented',
  unwatched: 'why',
}
const view = (...events) => {
  const told = viewOf({}, ...events)
  return { ...told, begin: { ...told.begin, type: 'scenario', promises: ['gui-as-documented'] } }
}

test('none was made: nothing is judged', () => {
  expect(judgeScenario(view([left]))).toEqual([])
})

test('one was made: it is judged by that', () => {
  expect(judgeScenario(view([left], step(2, 'the page', 'gui-as-documented', 'fail', 'another')))).toMatchObject([
    { check: 'gui-as-documented', verdict: 'fail' },
  ])
})

test('nothing was asserted, and nothing skipped: unknown', () => {
  expect(judgeScenario(view([]))).toMatchObject([{ check: 'gui-as-documented', verdict: 'unknown' }])
})
