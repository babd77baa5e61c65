// A run starts only if each of its outages has a limit.
import { expect, test } from 'vitest'
import { catalogue } from '../../../app/catalogue/catalogue.ts'
import { requireOutageLimits } from '../../../app/catalogue/outage-limits.ts'
import { openTarget } from '../../../app/targets/open-target.ts'
import { startable } from '../../../app/targets/twins.ts'
import { limitsFor, nobodyStates } from '../../../harness/scenario/scenario.ts'
import type { Target } from '../../../harness/target/target.ts'

const all = await catalogue()
const scenariosOf = ({ system }: Target) => all.filter(one => one.system === system)
const realOf = (name: string, bounds = {}): Target => ({ ...openTarget(name).described, twin: false, bounds })

test.each(startable)('%s has a limit in every scenario', name => {
  const { described } = openTarget(name)
  expect(() => requireOutageLimits(described, scenariosOf(described))).not.toThrow()
})

test('a real ZStack cluster has the limits of its vendor', () => {
  const real = realOf('zstack-twin')
  expect(() => requireOutageLimits(real, scenariosOf(real))).not.toThrow()
})

test.each([
  ['ssm-twin', '90s'],
  ['expressway-twin', '6min'],
  ['keepalived', '60s'],
])('a real cluster like %s is asked for a limit, and one is enough for every scenario', (name, suggested) => {
  const scenarios = scenariosOf(realOf(name))
  const unlimited = { ...realOf(name), presetLimits: {} }
  expect(() => requireOutageLimits(unlimited, scenarios)).toThrow(
    expect.objectContaining({ code: 2, message: expect.stringContaining(`\n  limits: { outage: ${suggested} }`) }),
  )
  expect(() => requireOutageLimits(realOf(name, { outageMs: 30_000 }), scenarios)).not.toThrow()
  const planned = scenarios.map(one => ({ ...one, statedLimits: { outageMs: 30_000 } }))
  expect(() => requireOutageLimits(unlimited, planned)).not.toThrow()
})

test('writes have the outage limit in a scenario that interrupts nothing else', () => {
  const real = realOf('ssm-twin', { outageMs: 30_000 })
  const onlyWrites = scenariosOf(real).filter(({ bounds }) => bounds.writeStallMs && !bounds.outageMs)
  expect(new Set(onlyWrites.map(one => limitsFor(one, real).bounds.writeStallMs))).toEqual(new Set([30_000]))
})

test.each([
  ['expressway-twin', 'endpointsMs', { outageMs: 30_000 }, 'your outage limit'],
  ['zstack-twin', 'vmRestartMs', { outageMs: 30_000 }, 'your outage limit'],
  ['zstack-twin', 'vmRestartMs', { outageMs: 30_000, vmRestartMs: 90_000 }, 'the target file'],
  ['zstack-twin', 'vmRestartMs', {}, "the vendor's outage limit"],
  ['ssm-twin', 'convergenceMs', {}, "Haywire's default, which allows for a boot and for catching up"],
])('on a real cluster like %s, %s with %j comes from %s', (name, limit, bounds, source) => {
  const real = realOf(name, bounds)
  const sources = scenariosOf(real).flatMap(one => limitsFor(one, real).boundSources[limit] ?? [])
  expect(sources).toContain(source)
  expect(sources).not.toContain(nobodyStates)
})
