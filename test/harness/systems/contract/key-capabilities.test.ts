// A key of a target file declares the need that it satisfies.
import { expect, test } from 'vitest'
import { z } from 'zod'
import { keyCapabilities } from '../../../../harness/systems/contract/key-capabilities.ts'
import { systems } from '../../../../harness/systems/index.ts'

const drain = z
  .unknown()
  .optional()
  .meta({ need: { called: 'drain command' } })
const capabilities = keyCapabilities(
  z.object({ stored: z.object({ drain, other: z.string() }).optional().meta({ writtenAs: 'written' }) }),
)

test('the need is named after the key as people write it', () => {
  expect(capabilities).toEqual({
    'key:written.drain': { has: expect.any(Function), called: 'drain command (add `written.drain`)' },
  })
})

test.each([
  [{}, false],
  [{ stored: {} }, false],
  [{ stored: { drain: false } }, false],
  [{ stored: { drain: 0 } }, true],
  [{ stored: { drain: 'drain' } }, true],
])('%j has it: %s', (target, has) => {
  expect(capabilities['key:written.drain'].has(target)).toBe(has)
})

test('every key that a check needs is declared, because the compiler cannot see a typo in one', () => {
  const declared = Object.values(systems).flatMap(system => Object.keys(system.capabilities))
  const needs = Object.values(systems).flatMap(({ checks }) => checks.flatMap(check => check.needs ?? []))
  expect(declared).toEqual(expect.arrayContaining(['upstream', ...needs.filter(need => need.startsWith('key:'))]))
})
