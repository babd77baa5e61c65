import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { beforeEach, expect, test } from 'vitest'
import { Foregone, foregone } from '../../../app/scenario/stop-early.ts'
import type { Outcome } from '../../../harness/history/history.ts'
import { runFiles, type RunFiles } from '../../run-files.ts'
import { simulateTime } from '../../until-end.ts'

beforeEach(simulateTime)

const scenario = 'ssm/told'
const fault = { type: 'fault', id: 'a1b2', fault: 'power-off', node: 'primary-node' } as const
/** Longer than it takes to look twice, in ms. */
const looked = 800

test('one of its checks has failed: the scenario needs no more', async () => {
  const run = runFiles()
  const decided = watch(run, ['console-as-documented'])
  says(run, 'console-as-documented', 'fail')
  await expect(decided).rejects.toThrow(new Foregone('console-as-documented had already failed'))
})

test.for([
  ['another check has failed', 'gui-as-documented', 'fail'],
  ['nothing has failed yet', 'console-as-documented', 'pass'],
  ['it is unknown', 'console-as-documented', 'unknown'],
] as const)('%s: it goes on to its end', async ([, check, outcome]) => {
  const run = runFiles()
  const ended = new AbortController()
  const decided = watch(run, ['console-as-documented'], ended.signal)
  says(run, check, outcome)
  await pause(looked)
  ended.abort()
  await expect(decided).rejects.toThrow('aborted')
})

test('while a fault takes hold nothing is decided; once it has, it is', async () => {
  const run = runFiles()
  const decided = watch(run, ['console-as-documented'])
  run.history.append({ ...fault, phase: 'requested' })
  says(run, 'console-as-documented', 'fail')
  await expect(Promise.race([decided, pause(looked, 'it goes on')])).resolves.toBe('it goes on')
  run.history.append({ ...fault, phase: 'proven' })
  await expect(decided).rejects.toThrow(Foregone)
})

test('red for a moment only: it goes on', async () => {
  const run = runFiles()
  const decided = watch(run, ['console-as-documented'])
  says(run, 'console-as-documented', 'fail')
  await pause(100)
  run.history.append({ ...fault, phase: 'requested' })
  await expect(Promise.race([decided, pause(looked, 'it goes on')])).resolves.toBe('it goes on')
  run.history.append({ ...fault, phase: 'proven' })
  await expect(decided).rejects.toThrow(Foregone)
})

function watch({ folder, history }: RunFiles, checks: string[], signal = new AbortController().signal): Promise<never> {
  history.append({
    type: 'scenario',
    scenario,
    phase: 'begin',
    title: 'told',
    covers: [],
    promises: checks,
    bounds: {},
  })
  return foregone({ historyPath: join(folder, 'history.jsonl'), scenario, checks, every: '5ms', signal })
}

function says({ history }: RunFiles, check: string, outcome: Outcome): void {
  history.append({
    type: 'step',
    step: `${scenario}#1`,
    phase: 'end',
    title: 'ha_status',
    check,
    expected: 'master',
    observed: outcome,
    outcome,
  })
}
