// Only a failure that is proven ends a scenario early.
import { beforeEach, expect, test } from 'vitest'
import { brokenInvariant, failureSoFar } from '../../../app/scenario/proven-failure.ts'
import { Foregone } from '../../../app/scenario/stop-early.ts'
import { step } from '../../harness/checks/literal.ts'
import { simulateTime } from '../../until-end.ts'
import { scriptedRun, type Script } from './scripted-run.ts'

beforeEach(simulateTime)

const checks = ['one-holder-at-a-time', 'no-automatic-failback', 'no-acknowledged-record-lost', 'nodes-stay-in-sync']

test.for<[string, Script, string[], Foregone | undefined]>([
  ['two primaries end it', { 8: 'PPs' }, [], Foregone.by('one-holder-at-a-time')],
  ['a failover does not', { 7: 'uss', 9: 'uPs' }, [], undefined],
  ['nor does a silent node', { 6: '-ss', 9: '-Ps' }, [], undefined],
  ['a planted defect gets the time to fail its own check', { 8: 'PPs' }, ['no-acknowledged-record-lost'], undefined],
])('%s', async ([, script, expected, failure]) => {
  const { live, signal, fault, at } = scriptedRun({ 0: 'Pss', ...script })
  await fault('n1', 'cut-apart', 5)
  expect(await Promise.race([brokenInvariant(live, { checks, expected }, signal), at(20)])).toEqual(failure)
})

test('an overlap that `leaderOverlap` may yet excuse does not end it', async () => {
  const { live, signal, fault, at } = scriptedRun({ 0: 'Pss', 8: 'PPs' })
  const read = live.read.bind(live)
  live.read = () => ({ ...read(), bounds: { ...read().bounds, stepDownMs: 20_000 } })
  await fault('n1', 'cut-apart', 5)
  expect(await Promise.race([brokenInvariant(live, { checks }, signal), at(20)])).toBeUndefined()
})

test('a scenario that has dismantled the cluster goes on to rebuild it', async () => {
  const { live, signal, fault, at } = scriptedRun({ 0: 'Pss', 8: 'PPs' })
  await fault('n1', 'cut-apart', 5)
  const broken = brokenInvariant(live, { checks, destroys: 'for a while' }, signal)
  expect(await Promise.race([broken, at(20)])).toBeUndefined()
})

test('a failed assertion prevents the next fault, but not the first', async () => {
  const { live, session, fault, at } = scriptedRun({ 0: 'Pss' })
  await at(2)
  session.history.append(...step(1, 'the licence is in sync', 'nodes-stay-in-sync', 'fail', 'n3 differs'))
  expect(failureSoFar(live.read(), { checks })).toBeUndefined()
  await fault('n3', 'hurt', 5, 8)
  await at(12)
  expect(failureSoFar(live.read(), { checks })).toEqual(Foregone.by('nodes-stay-in-sync'))
})

test.for([
  [7000, undefined],
  [4000, Foregone.by('one-holder-at-a-time')],
])('after the recovery, an overlap of 6 s is judged by a `leaderOverlap` of %i ms', async ([stepDownMs, failure]) => {
  const { live, fault, at } = scriptedRun({ 0: 'Pss', 8: 'PPs', 14: 'sPs' })
  await fault('n1', 'cut-apart', 5, 16)
  await at(25)
  const view = live.read()
  expect(failureSoFar({ ...view, bounds: { ...view.bounds, stepDownMs } }, { checks })).toEqual(failure)
})
