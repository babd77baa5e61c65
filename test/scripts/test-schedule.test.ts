// A stage runs, or is named and counted as skipped; and timed scenarios run with nothing beside them.
import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, test } from 'vitest'
import type { Need } from '../../scripts/test-needs.ts'
import type { TestStage } from '../../scripts/test-plan.ts'
import { runStages, type Machine } from '../../scripts/test-schedule.ts'

const common = { tier: 'quick', work: { kind: 'fleet' } } as const
const stages: TestStage[] = [
  { ...common, name: 'tests', lane: 'first', partlyNeeds: ['root'] },
  { ...common, name: 'package', lane: 'cpu' },
  { ...common, name: 'contracts', lane: 'waiting', needs: ['containers'], image: 'a' },
  { ...common, name: 'on a', lane: 'alone', needs: ['containers'], image: 'a' },
  { ...common, name: 'on b', lane: 'alone', needs: ['containers'], image: 'b' },
]

function machineWithout(...lacking: Need[]): Machine & { log: string[] } {
  const log: string[] = []
  const logged = async (name: string, turns: number): Promise<void> => {
    log.push(`+${name}`)
    for (let turn = 0; turn < turns; turn++) await nextTurn()
    log.push(`-${name}`)
  }
  return {
    log,
    lacks: async need => (lacking.includes(need) ? `no ${need}` : undefined),
    build: image => logged(image, image === 'a' ? 1 : 20).then(() => true),
    perform: ({ name }) => logged(name, 3).then(() => ({ counts: { passed: 1, failed: 0, skipped: 0 } })),
  }
}

test('each image is built once, beside the tests, and the scenarios wait for everything else', async () => {
  const machine = machineWithout()
  const outcome = await runStages(stages, machine, { strict: true })
  expect(outcome).toEqual({ code: 0, counts: { passed: 5, failed: 0, skipped: 0 }, skipped: [] })
  expect(machine.log.slice(2).join(' ')).toBe(
    '-a +b -tests +package +contracts -package -contracts -b +on a -on a +on b -on b',
  )
})

test.for([
  { strict: false, code: 0, counts: { passed: 2, failed: 0, skipped: 4 } },
  { strict: true, code: 3, counts: { passed: 2, failed: 4, skipped: 0 } },
])('without root and containers the rest runs; strict: $strict', async ({ strict, ...expected }) => {
  const machine = machineWithout('root', 'containers')
  expect(await runStages(stages, machine, { strict })).toEqual({
    ...expected,
    skipped: ['some tests: no root', 'contracts: no containers', 'on a: no containers', 'on b: no containers'],
  })
  expect(machine.log).toEqual(['+tests', '-tests', '+package', '-package'])
})

test('an image that does not build is always a failure', async () => {
  const machine: Machine = { ...machineWithout(), build: async image => image === 'a' }
  expect(await runStages(stages, machine, { strict: false })).toEqual({
    code: 3,
    counts: { passed: 4, failed: 1, skipped: 0 },
    skipped: ['on b: the image of b failed to build'],
  })
})

test.for([
  [undefined, 1],
  [5, 5],
] as const)('a stage that fails with the code %s stops no other, and the run exits %i', async ([code, expected]) => {
  const counts = { passed: 0, failed: 1, skipped: 0 }
  const machine: Machine = { ...machineWithout(), perform: async () => ({ code, counts }) }
  expect(await runStages(stages, machine, { strict: false })).toMatchObject({ code: expected, counts: { failed: 5 } })
})
