// On a real cluster, a fault that the management VM should not notice allows no outage, with or without a limit.
import { expect, test } from 'vitest'
import { catalogue } from '../../../../../app/catalogue/catalogue.ts'
import { scenariosOf } from '../../../../../harness/check.ts'
import { limitsFor, noOutage } from '../../../../../harness/scenario/scenario.ts'
import { zstackChecks } from '../../../../../harness/systems/zstack/checks/index.ts'
import { node, tellVm, vm, type VmStory } from '../../../checks/virtual-machine.ts'

const scenarios = await catalogue()
const check = zstackChecks.find(({ name }) => name === 'reads-see-no-gap')!
const otherNodeLost = 'zstack/power-loss-of-another-node'

test.each<[id: string, limits: Record<string, number>, outageSeconds: number, verdict: string]>([
  [otherNodeLost, {}, 1, 'pass'],
  [otherNodeLost, {}, 5, 'fail'],
  [otherNodeLost, { outageMs: 60_000 }, 5, 'fail'],
  [otherNodeLost, { readGapMs: 10_000 }, 5, 'pass'],
  ['zstack/blips', {}, 5, 'pass'],
  ['zstack/blips', {}, 7, 'fail'],
])('%s with the limits %o and an outage of %d s: %s', (id, limits, outageSeconds, verdict) => {
  const scenario = scenarios.find(one => one.id === id)!
  const story: VmStory = {
    scenario: id,
    promises: scenario.promises,
    faults: [{ fault: 'power-off', effect: 'off', node: 'node-2', from: 10, to: 40 }],
    changes: [
      { t: 10.02, set: node('node-2', { on: false }) },
      { t: 11, set: vm({ answers: undefined }) },
      { t: 11 + outageSeconds, set: vm({ answers: 'boot-1' }) },
      { t: 45, set: node('node-2', { on: true }) },
    ],
    until: 60,
  }
  const history = tellVm(story, limitsFor(scenario, { twin: false, bounds: limits }).bounds)
  expect(scenario.promises).toContain(check.name)
  expect(check.judge(scenariosOf(history)[0]!).verdict).toBe(verdict)
})

test("no scenario forbids an outage only by its twin's limit, which a real cluster does not have", () => {
  const withoutOutage = scenarios.filter(({ bounds }) => (bounds.outageMs?.limit ?? Infinity) <= noOutage.limit)
  expect(withoutOutage.length).toBeGreaterThan(0)
  expect(withoutOutage.filter(({ promises }) => !promises.includes(check.name)).map(({ id }) => id)).toEqual([])
})

test('every fault on a node without the management VM has a check for a needless outage', () => {
  const onStandby = scenarios.filter(
    ({ id, disruption }) => id.startsWith('zstack/') && disruption?.affects === 'standby',
  )
  const isJudged = ({ promises }) =>
    promises.includes(check.name) || promises.includes('planned-work-interrupts-nobody')
  // These go on to power off the VM's node.
  expect(onStandby.filter(one => !isJudged(one)).map(({ id }) => id)).toEqual([
    'zstack/import-while-a-node-is-away',
    'zstack/power-loss-after-a-migration',
  ])
})
