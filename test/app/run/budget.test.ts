// `--budget` says when it is too small, and learns from an overrun.
import { expect, test } from 'vitest'
import { loadNamed } from '../../../app/catalogue/catalogue.ts'
import { loadTestPlan } from '../../../app/catalogue/test-plan/load.ts'
import { Budget } from '../../../app/run/budget.ts'
import type { Part } from '../../../app/run/run-parts.ts'
import { openTarget } from '../../../app/targets/open-target.ts'
import { aborted } from '../../../harness/time/deadline.ts'
import { caseWith, lab } from '../catalogue/test-plan/plans.ts'

const target = openTarget('keepalived')
const scenarios = await loadNamed(['any/primary-power-loss', 'any/primary-isolated'], target.system)
const parts = scenarios.map((one): Part => ({ target, wanted: [], scenarios: [one] })) as [Part, Part]

function budgetOf(minutes: number, tookMinutes: number[]): Promise<Budget> {
  const tookMs = new Map(scenarios.map(({ id }, index) => [id, (tookMinutes[index] ?? 0) * 60_000]))
  return Budget.of(parts, { minutes, tookMs, startedAt: Date.now() })
}

test('a scenario that overran the whole budget gives way to the others', async () => {
  const budget = await budgetOf(10, [8])
  expect(budget.ordered(parts)).toEqual(parts.toReversed())
  expect(budget.forecast(parts)).toBe('--budget 10min should be enough for 1 of 2 scenarios')
})

test('a budget that is too small names one that is enough', async () => {
  const small = await budgetOf(10, [8, 20])
  expect(() => small.ordered(parts)).toThrow('any/primary-power-loss needs --budget 13min')
  expect((await budgetOf(13, [8, 20])).ordered(parts)).toEqual(parts)
})

test('a cluster that does not start in time is given up', async () => {
  const spent = await budgetOf(1, [])
  await expect(spent.starting([], aborted, new AbortController().signal)).rejects.toThrow('the time budget ran out')
})

test.for([
  ['do: { command: ./resync, timeout: 10min }', 10],
  ['do: { command: ./resync, timeout: 10min }, on: all', 30],
  ['do: { command: ./resync, timeout: 10min }, prove: ./synced, undo: { command: ./revert, timeout: 5min }', 15],
  ['do: { page: "http://192.0.2.10/", steps: [{ click: Resync }], expect: Done, timeout: 10min }', 10],
] as const)('`%s` fits in %i min, with a warning', async ([step, minutes]) => {
  const cases = await loadTestPlan(caseWith(`${step}; check: status`), lab)
  const plan: [Part] = [{ target: { ...target, described: lab }, wanted: [], scenarios: cases }]
  const forecastFor = async (minutes: number): Promise<string> => {
    const budget = await Budget.of(plan, { minutes, tookMs: new Map(), startedAt: Date.now() })
    return budget.forecast(budget.ordered(plan))
  }
  expect(await forecastFor(minutes)).toBe(
    `--budget ${minutes}min should be enough for 1 of 1 scenario, unless the actions of case/1 use their whole \`timeout\``,
  )
  expect(await forecastFor(minutes + 10)).toBe(`--budget ${minutes + 10}min should be enough for 1 of 1 scenario`)
})
