// The checks on business VMs and their HA levels, on histories of two hosts and two VMs.
import { expect, test } from 'vitest'
import { consistentStatus } from '../../../../../harness/checks/status/consistent-status.ts'
import { questionsOnVms, startedByHand } from '../../../../../harness/systems/zstack/checks/business-vms.ts'
import { sample, step, viewOf } from '../../../checks/literal.ts'
import { lost, steady, told, type World } from '../two-hosts.ts'
import { businessVmsRunOnce } from '../../../../../harness/systems/zstack/checks/business-vms-run-once.ts'
import { businessVmsAreLeftAlone } from '../../../../../harness/systems/zstack/checks/business-vms-are-left-alone.ts'
import { businessVmsByTheirLevel } from '../../../../../harness/systems/zstack/checks/business-vms-by-their-level.ts'

const level = (...told_: Parameters<typeof told>) => businessVmsByTheirLevel.judge(told(...told_))

test('a NeverStop VM restarts elsewhere, and a None VM after a manual start', () => {
  const byHand = step(80, startedByHand('batch'), 'gui-as-documented', 'pass', 'done')
  const verdict = level([steady, lost, [22, { web: 'secondary-node' }], [80, { batch: 'primary-node' }]], ...byHand)
  expect(verdict).toMatchObject({
    verdict: 'pass',
    why: expect.stringContaining('2 starts, all consistent with the HA levels'),
  })
})

test.each<[string, [number, World][], string]>([
  ['a NeverStop VM that stays stopped', [], 'expected web (NeverStop) to restart within 20 s'],
  [
    'a None VM that somebody else starts',
    [[22, { web: 'secondary-node', batch: 'secondary-node' }]],
    'expected a VM with HA level None to stay stopped; batch was started on secondary-node at 22 s, and not manually',
  ],
  [
    'a start while the switch is off',
    [
      [12, { haEnabled: false }],
      [40, { web: 'secondary-node' }],
    ],
    'expected no VM to be started while the HA switch is off; web was started on secondary-node at 40 s',
  ],
])('%s fails', (_, changes, why) => {
  expect(level([steady, lost, ...changes])).toMatchObject({ verdict: 'fail', why: expect.stringContaining(why) })
})

test('a VM may start as soon as the HA switch is on', () => {
  const off: [number, World] = [12, { haEnabled: false }]
  expect(level([steady, lost, off, [40.5, { haEnabled: true }], [41, { web: 'secondary-node' }]])).toMatchObject({
    verdict: 'pass',
  })
})

test.each<[string, World]>([
  ['the HA switch is off', { haEnabled: false }],
  ['all hosts are in maintenance mode', { hosts: 'Maintenance' }],
])('nothing has to run while %s', (_, world) => {
  expect(level([steady, lost, [11, world]])).toMatchObject({ verdict: 'pass' })
})

test("without the hosts' flight records, the verdict is unknown", () => {
  const events = sample(1, 'platform', { haEnabled: true, vms: [], hosts: [] })
  expect(businessVmsByTheirLevel.judge(viewOf({ vmRestartMs: 20_000 }, events))).toMatchObject({ verdict: 'unknown' })
})

test('the platform and the hosts agree on where a VM runs', () => {
  const facts = {
    statement: '',
    agreed: 'all agree',
    applies: () => true,
    missing: () => [],
    questions: questionsOnVms,
  }
  const judge = (lies: boolean) =>
    consistentStatus(facts).judge(told([steady, [30, { web: undefined, ...(lies ? { said: 'primary-node' } : {}) }]]))
  expect(judge(false)).toMatchObject({ verdict: 'pass' })
  expect(judge(true)).toMatchObject({
    verdict: 'fail',
    why: expect.stringContaining('whether web runs on primary-node'),
  })
})

test('a second copy fails the check, but a migrating VM may have a process on both hosts', () => {
  const both = (moved: boolean) =>
    businessVmsRunOnce.judge(
      told([
        steady,
        [30, { also: 'secondary-node', moved }],
        [moved ? 32 : 40, { also: undefined, web: 'secondary-node' }],
      ]),
    )
  expect(both(false)).toMatchObject({ verdict: 'fail', why: expect.stringContaining('both ran web') })
  expect(both(true)).toMatchObject({ verdict: 'pass' })
})

test('a migrated copy counts once the platform has reported the VM on its new host', () => {
  const moved: [number, World] = [20, { also: 'secondary-node', moved: true }]
  const judge = (...more: [number, World][]) =>
    businessVmsRunOnce.judge(told([steady, moved, ...more, [33, { also: undefined, web: 'secondary-node' }]]))
  expect(judge()).toMatchObject({ verdict: 'pass' })
  expect(judge([22, { said: 'secondary-node' }])).toMatchObject({ verdict: 'fail' })
})

test('a VM that runs on a host that the platform cannot reach is not down', () => {
  expect(
    level([
      [0, { web: 'secondary-node' }],
      [12, { unknown: true }],
    ]),
  ).toMatchObject({ verdict: 'pass' })
  expect(
    level([
      [0, { web: 'secondary-node' }],
      [12, { unknown: true, web: undefined }],
    ]),
  ).toMatchObject({
    verdict: 'fail',
  })
})

test.each<[string, World, 'pass' | 'fail']>([
  ['on a host to which nothing was done', {}, 'fail'],
  ['while there is no other host', { hosts: 'Maintenance' }, 'pass'],
  ['as it goes on elsewhere', { also: 'primary-node', moved: true }, 'pass'],
])('a VM that ends %s: %j is %s', (_, world, verdict) => {
  const [from, to]: [number, World][] = [
    [0, { web: 'secondary-node' }],
    [29.5, world],
  ]
  const judged = businessVmsAreLeftAlone.judge(told([from, to, [30, { web: undefined }]]))
  expect(judged).toMatchObject({ verdict })
  if (verdict === 'fail') expect(judged.why).toContain('expected web to keep running, because no fault hit its host')
})

test('a VM may stop when its host is lost', () => {
  expect(businessVmsAreLeftAlone.judge(told([steady, lost]))).toMatchObject({ verdict: 'pass' })
})
