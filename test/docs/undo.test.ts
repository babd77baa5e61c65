// The manual and the examples show no step that has an `undo` without a `prove`.
import { globSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { blocksOf, writtenPages } from './pages.ts'

/** A fault and the `change` of `inSync` have other proofs, and are no list entries. */
function stepsIn(part: unknown): object[] {
  if (typeof part !== 'object' || part === null) return []
  const own = Array.isArray(part) ? part.filter(one => Object.hasOwn(Object(one), 'undo')) : []
  return [...own, ...Object.values(part).flatMap(stepsIn)]
}

function textsIn(languages: string[], files: string): string[] {
  const blocks = writtenPages.flatMap(page => blocksOf(page, languages))
  return [...blocks.map(({ text }) => text), ...globSync(files).map(path => readFileSync(path, 'utf8'))]
}

test('each step of a plan that has an undo has a proof', () => {
  const plans = textsIn(['yaml'], '{examples,scripts}/**/*.yaml').filter(text => /\bundo:/.test(text))
  const steps = plans.flatMap(text => stepsIn(parse(text)))
  expect(steps).not.toEqual([])
  expect(steps.filter(step => !('prove' in step))).toEqual([])
})

test('each t.run() that has an undo has a proof', () => {
  const calls = textsIn(['ts'], 'examples/**/*.ts').flatMap(text => text.split(/\bawait /))
  const undone = calls.filter(call => /\bt\.run\(.*\bundo:/s.test(call))
  expect(undone).not.toEqual([])
  expect(undone.filter(call => !/\bprove:/.test(call))).toEqual([])
})
