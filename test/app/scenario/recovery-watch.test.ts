// The recovered cluster is watched in full, and longer if evidence is missing.
import { beforeEach, expect, test } from 'vitest'
import { RecoveryWatch } from '../../../app/scenario/recovery-watch.ts'
import { message } from '../../../harness/message.ts'
import type { Scenario } from '../../../harness/scenario/scenario.ts'
import { judgeScenario } from '../../../harness/systems/checks.ts'
import { limited } from '../../../harness/time/deadline.ts'
import { acks, step } from '../../harness/checks/literal.ts'
import { simulateTime } from '../../until-end.ts'
import { scriptedRun, type Script } from './scripted-run.ts'

beforeEach(simulateTime)

/** The primary n1 is off from 5 s to 10 s, and healthy from 12 s on. */
async function afterPowerLoss(script: Script, options?: Parameters<typeof scriptedRun>[1]) {
  const run = scriptedRun({ 0: 'Pss', 6: '-ss', 8: '-Ps', 12: 'sPs', ...script }, options)
  const scenario = { id: 'any/it', promises: ['no-automatic-failback'] } as Scenario
  const watch = new RecoveryWatch(scenario, run.session, { limit: limited(600_000, run.signal), live: run.live })
  await run.fault('n1', 'off', 5, 10)
  const endOfWatch = (): Promise<number> => watch.atTheEnd(run.signal).then(run.seconds)
  return { ...run, watch, endOfWatch }
}

test('a failback 28 s after the return is caught', async () => {
  const { live, endOfWatch } = await afterPowerLoss({ 40: 'Pss' })
  await endOfWatch()
  expect(judgeScenario(live.read(), ['no-automatic-failback'])).toMatchObject([{ verdict: 'fail' }])
})

test.for<[string, Script, number]>([
  ['30 s after the recovery, whatever the outage limit', {}, 42],
  ['when a last bad sample has been refuted', { 42: 'uPs', 43: 'sPs' }, 44],
  ['when a silent node has answered', { 38: '-Ps', 50: 'sPs' }, 51],
  ['at a cap if it never does', { 38: '-Ps' }, 92],
  ['30 s after a node has had a false start', { 15: 'uPs', 22: 'sPs' }, 52],
])('the watch ends %s', async ([, script, second]) => {
  const { endOfWatch } = await afterPowerLoss(script, { bounds: { outageMs: 2_700_000 } })
  expect(await endOfWatch()).toBe(second)
})

test('a failback 18 s after the second return of the same kind is caught', async () => {
  const { endOfWatch, fault, live } = await afterPowerLoss({ 51: '-Ps', 55: 'sPs', 73: 'Pss' })
  await endOfWatch()
  await fault('n1', 'off', 50, 54.9)
  expect(await endOfWatch()).toBe(85)
  expect(judgeScenario(live.read(), ['no-automatic-failback'])).toMatchObject([{ verdict: 'fail' }])
})

test.for([
  ['all nodes are back', 'cluster-converges'],
  [message('step.cluster-healthy', 'the cluster is healthy'), 'console-as-documented'],
])('the next fault waits for the probes after the step "%s" of %s', async ([title, check]) => {
  const { watch, session, seconds, at } = await afterPowerLoss({})
  await at(11)
  session.history.append(...step(11, title, check, 'pass', 'healthy'))
  await watch.beforeFault()
  expect(seconds()).toBeOneOf([13, 14])
})

test('it does not wait if the scenario means it to come before the recovery', async () => {
  const { watch, seconds } = await afterPowerLoss({})
  await watch.beforeFault()
  expect(seconds()).toBe(10)
})

test('the first fault waits out a pause in the writes', async () => {
  const { session, live, signal, at, seconds } = scriptedRun({ 0: 'Pss' })
  const scenario = { id: 'any/it', promises: [] as string[] } as Scenario
  const watch = new RecoveryWatch(scenario, session, { limit: limited(600_000, signal), live })
  session.history.append(...acks(0.1, 1))
  await at(4)
  const released = watch.beforeFault().then(seconds)
  await at(6.9)
  session.history.append(...acks(6.8, 6.9))
  expect(await released).toBe(7)
})
