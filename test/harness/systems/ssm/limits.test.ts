// A target's own limits only lengthen timeouts, so a slow cluster fails by its limit and not by an early timeout.
import { expect, test } from 'vitest'
import type { LimitValues } from '../../../../harness/history/history.ts'
import { limitsFor, limitFor } from '../../../../harness/scenario/scenario.ts'
import {
  atLeast,
  convergence,
  hostLate,
  letGo,
  timeoutsFor,
  plannedOutage,
  takeOver,
} from '../../../../harness/systems/ssm/limits.ts'

test('timeouts are longer than the limits of the target', () => {
  const on = (limits: LimitValues, twin = true) => timeoutsFor({ twin, bounds: limits })
  const usual = on({})
  expect(usual).toMatchObject({ handover: '20s', rejoin: '50s', view: '15s' })
  expect(on({ outageMs: 1000, convergenceMs: 1000, viewsAgreeMs: 1000, writeStallMs: 1000 })).toEqual(usual)
  expect(on({ outageMs: 120_000, convergenceMs: 300_000, viewsAgreeMs: 60_000 })).toEqual({
    ...usual,
    takeover: '130s',
    handover: '130s',
    service: '130s',
    rejoin: '310s',
    recovery: '310s',
    mended: '310s',
    alone: '300s',
    view: '60s',
    page: '70s',
  })
  // A real cluster has no limits except those in its target file.
  expect(on({}, false)).toMatchObject({ handover: '610s', rejoin: '610s', alone: '40s' })
  expect(on({ outageMs: 60_000 }, false)).toMatchObject({ handover: '70s', rejoin: '610s' })
})

test('on a real cluster the order of a takeover is checked but not its time, and a lasting split brain fails', () => {
  const { bounds: limits } = limitsFor(
    { bounds: { takeOverMs: takeOver, letGoMs: letGo } },
    { twin: false, bounds: {} },
  )
  expect(limits).toEqual({ takeOverMs: 0, letGoMs: 60_000 })
})

test('a fault lasts as long as the outage that it may bring', () => {
  expect([atLeast('60s', 0), atLeast('60s', 90_000)]).toEqual(['60s', '90s'])
})

test('the limit of a scenario grows with what it waits for, not with how late the host may be', () => {
  const scenario = {
    limit: '5min' as const,
    bounds: { outageMs: plannedOutage, convergenceMs: convergence, hostLateMs: hostLate },
  }
  const usuallyMs = plannedOutage.limit + convergence.limit
  expect(limitFor(scenario, { twin: true, bounds: {} })).toBe(300_000)
  expect(limitFor(scenario, { twin: true, bounds: { hostLateMs: 60_000, outageMs: 1 } })).toBe(300_000)
  expect(limitFor(scenario, { twin: true, bounds: { convergenceMs: convergence.limit + usuallyMs } })).toBe(600_000)
  expect(
    limitFor(
      {
        limit: '5min',
        bounds: { outageMs: { ...plannedOutage, real: { limit: 4 * plannedOutage.limit, source: '' } } },
      },
      { twin: false, bounds: {} },
    ),
  ).toBe(1_200_000)
  expect(
    limitFor({ limit: '5min', bounds: { hostLateMs: hostLate } }, { twin: true, bounds: { hostLateMs: 60_000 } }),
  ).toBe(300_000)
})
