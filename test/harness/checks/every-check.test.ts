// No check is added without a test that sees it fail.
import { globSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { knownChecks } from '../../../harness/systems/checks.ts'
import { releasedChecks } from './released-checks.ts'

function hasTestOfFailure(id: string): boolean {
  return globSync(`test/harness/**/checks/**/${id}.test.ts`).some(file =>
    /['"`^]fail\b/.test(readFileSync(file, 'utf8')),
  )
}

test("every new check has a file ID.test.ts that expects the verdict 'fail'", () => {
  expect(knownChecks.map(({ name }) => name).filter(id => !releasedChecks.has(id) && !hasTestOfFailure(id))).toEqual([])
})

test.each([
  ['one-configuration', true],
  ['never-tested', false],
])('%s has such a file: %s', (id, expected) => {
  expect(hasTestOfFailure(id)).toBe(expected)
})
