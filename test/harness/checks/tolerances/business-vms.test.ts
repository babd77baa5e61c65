// The edges of the tolerances for business VMs.
import { expect, test } from 'vitest'
import type { HistoryEvent, StepEvent } from '../../../../harness/history/history.ts'
import { lost, steady, told, type World } from '../../systems/zstack/two-hosts.ts'
import { fault, heal, step } from '../literal.ts'
import { applied } from '../operations.ts'
import { businessVmsRunOnce } from '../../../../harness/systems/zstack/checks/business-vms-run-once.ts'
import { businessVmsAreLeftAlone } from '../../../../harness/systems/zstack/checks/business-vms-are-left-alone.ts'
import { businessVmsByTheirLevel } from '../../../../harness/systems/zstack/checks/business-vms-by-their-level.ts'

const restarted: [number, World] = [22, { web: 'secondary-node' }]

function batchStarts(seconds: number, ...more: HistoryEvent[]): string[] {
  const view = told([steady, lost, restarted, [seconds, { batch: 'secondary-node' }]], ...more)
  return applied(businessVmsByTheirLevel.judge(view))
}

/** It ends at 70 s. */
const stepThat = (action: StepEvent['action'], title = 'any title'): HistoryEvent[] =>
  step(70, title, 'gui-as-documented', 'pass', 'done').map(event => ({ ...event, ...(action && { action }) }))

test('a start is known by the action of its step, and in an old history by the title', () => {
  const oldTitle = 'batch is started by hand in the web UI'
  expect(batchStarts(70, ...stepThat({ name: 'start-vm', on: 'batch' }))).toEqual(['pass'])
  expect(batchStarts(70, ...stepThat({ name: 'start-vm', on: 'web' }, oldTitle))).toEqual(['fail'])
  expect(batchStarts(70, ...stepThat(undefined, oldTitle))).toEqual(['pass'])
})

test('a start may follow its step, or the HA switch, by 5 s', () => {
  const asked = stepThat({ name: 'start-vm', on: 'batch' })
  expect(batchStarts(75, ...asked)).toEqual(['pass', 'vm-start-under-way'])
  expect(batchStarts(75.5, ...asked)).toEqual(['fail'])
  const webStarts = (seconds: number) =>
    applied(
      businessVmsByTheirLevel.judge(
        told([steady, lost, [12, { haEnabled: false }], [seconds, { web: 'secondary-node' }]]),
      ),
    )
  expect(webStarts(16.5)).toEqual(['pass', 'vm-start-under-way'])
  expect(webStarts(17)).toEqual(['fail'])
})

test('a start may follow the end of maintenance by 5 s', () => {
  const maintenance = [...fault(65, 'maintenance'), ...heal(70, 'maintenance')]
  expect(batchStarts(75, ...maintenance)).toEqual(['pass', 'vm-start-under-way'])
  expect(batchStarts(75.5, ...maintenance)).toEqual(['fail'])
})

test('a VM that runs again late has missed a limit; one that never does is simply broken', () => {
  const judge = (...more: [number, World][]) => businessVmsByTheirLevel.judge(told([steady, lost, ...more]))
  expect(judge([34, { web: 'secondary-node' }]).missedLimits).toEqual([{ byMs: 2000, from: 10_000, to: 32_000 }])
  expect(judge()).toEqual({ verdict: 'fail', why: expect.any(String), at: [10_000, 98_000] })
})

test('a VM may end 30 s after its host was healed', () => {
  const ends = (seconds: number) =>
    applied(businessVmsAreLeftAlone.judge(told([steady, [seconds, { web: undefined }]])))
  expect(ends(90)).toEqual(['pass', 'vm-ends-after-heal'])
  expect(ends(90.5)).toEqual(['fail'])
})

test('a VM may end within 5 s of having no other host', () => {
  const ends = (seconds: number) =>
    applied(
      businessVmsAreLeftAlone.judge(
        told([
          [0, { web: 'secondary-node', hosts: 'Maintenance' }],
          [21, { hosts: 'Enabled' }],
          [seconds, { web: undefined }],
        ]),
      ),
    )
  expect(ends(25)).toEqual(['pass', 'no-other-host'])
  expect(ends(25.5)).toEqual(['fail'])
})

test('the copy that a migration waits in does not count for 15 s on a twin', () => {
  const bothUntil = (seconds: number) =>
    applied(
      businessVmsRunOnce.judge(
        told([steady, [70, { also: 'secondary-node', moved: true }], [seconds, { also: undefined }]]),
      ),
    )
  expect(bothUntil(85.5)).toEqual(['pass', 'migration-copy'])
  expect(bothUntil(86.5)[0]).toBe('fail')
})
