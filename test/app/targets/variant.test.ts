// Scenarios that are named get the twin that has what they need; the usual one where it does.
import { expect, test } from 'vitest'
import { variantFor, partsFor } from '../../../app/targets/variant.ts'
import type { CatalogueEntry } from '../../../app/catalogue/catalogue.ts'
import { twinOf } from '../../../app/targets/twins.ts'

test.each([
  ['expressway', ['workload'], 'two-peers'],
  ['zstack', ['five-nodes'], 'five-nodes'],
  ['zstack', ['root-shell', 'second-peer'], undefined],
])('%s with %s: %s', (system, needs, variant) => {
  expect(variantFor(twinOf(system), [{ needs }])).toBe(variant)
})

test('scenarios share a twin, but for those that need another, or take it apart for good', () => {
  const scenario = (id: string, more: Partial<CatalogueEntry> = {}): CatalogueEntry =>
    ({ id, needs: [], ...more }) as unknown as CatalogueEntry
  const parts = partsFor(twinOf('expressway'), [
    scenario('six', { needs: ['sixth-peer'] }),
    scenario('one'),
    scenario('none', { needs: ['reinstall'] }),
    scenario('reset', { destroys: 'for good' }),
    scenario('upgrade', { destroys: 'for good' }),
  ])
  expect(parts.map(({ demonstration, scenarios }) => [demonstration, ...scenarios.map(({ id }) => id)])).toEqual([
    ['two-peers', 'one', 'none', 'reset'],
    ['two-peers', 'upgrade'],
    ['six-peers', 'six'],
  ])
})
