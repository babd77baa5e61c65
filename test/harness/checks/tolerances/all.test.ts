// No tolerance is without a name of its own, a reason, and a test of its edge.
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { tolerancesOf } from '../../../../harness/systems/checks.ts'
import { systems } from '../../../../harness/systems/index.ts'

const checks = Object.values(systems).flatMap(system => system.checks)
const tests = globSync('*.test.ts', { cwd: import.meta.dirname })
  .map(file => readFileSync(join(import.meta.dirname, file), 'utf8'))
  .join('\n')

test('each tolerance is named by a test in this folder', () => {
  expect(tolerancesOf(checks).filter(({ name }) => !tests.includes(`'${name}'`))).toEqual([])
})

test('a name stands for one tolerance', () => {
  const all = Map.groupBy(
    checks.flatMap(({ tolerances = [] }) => tolerances),
    ({ name }) => name,
  )
  const ambiguous = [...all].filter(([, same]) => new Set(same.map(({ reason }) => reason)).size > 1)
  expect(ambiguous.map(([name]) => name)).toEqual([])
})
