import { expect, test } from 'vitest'
import { bootLimitMs, faultLimitMs, usualLength } from '../../harness/leases/limits.ts'

const twin = { power: { driver: 'engine' } }

test.each([{}, { power: { driver: 'ipmi' } }, { power: { driver: 'commands' } }])(
  'a server may take more than the five minutes of a product’s boot to come back: %o',
  target => {
    expect(bootLimitMs(target)).toBeGreaterThan(600_000)
    expect(bootLimitMs(twin)).toBeLessThan(300_000)
    expect(faultLimitMs(target)).toBeGreaterThan(bootLimitMs(target))
  },
)

test('a changed setting may stay while a cluster is restarted peer by peer, a broken node may not', () => {
  expect([usualLength('unharmed', twin), usualLength('off', twin), usualLength('off', {})]).toEqual([
    '180min',
    '5min',
    '30min',
  ])
})
