import { expect, test } from 'vitest'
import { bootLimitMs, deadlineMs, faultLimitMs, usualLength } from '../../../harness/leases/limits.ts'
import { limitFor } from '../../../harness/scenario/scenario.ts'
import { limits } from '../../../harness/systems/generic/limits.ts'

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

test('a fault and its scenario outlast an outage limit of 45 minutes, and a short limit changes neither', () => {
  const minutes = outageMs => {
    const target = { ...twin, twin: true, bounds: { outageMs } }
    return [deadlineMs('5min', target), limitFor({ limit: '30min', bounds: limits }, target)].map(ms => ms / 60_000)
  }
  expect(minutes(45 * 60_000)).toEqual([93, 495])
  expect(deadlineMs('5min', { ...twin, bounds: { convergenceMs: 45 * 60_000 } })).toBe(48 * 60_000)
  expect(minutes(10_000)).toEqual([5, 30])
})
