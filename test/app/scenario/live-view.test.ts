import { expect, test } from 'vitest'
import { simulateTime } from '../../until-end.ts'
import { scriptedRun } from './scripted-run.ts'

test('questions in a row share one view, and a later one sees the new samples', async () => {
  simulateTime()
  const { live, session, at } = scriptedRun({ 0: 'Pss' })
  await at(0.2)
  const first = live.read()
  session.history.append({ type: 'sample', probe: 'late', value: true })
  await Promise.resolve()
  expect(live.read()).toBe(first)
  await at(0.4)
  expect(live.read().events.at(-1)).toMatchObject({ probe: 'late' })
})

test('a fault is seen at once', () => {
  const { live, session } = scriptedRun({ 0: 'Pss' })
  live.read()
  session.history.append({ type: 'fault', id: 'it', fault: 'scripted', node: 'n1', phase: 'requested' })
  expect(live.read().events.at(-1)).toMatchObject({ type: 'fault' })
})
