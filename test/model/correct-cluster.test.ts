// A correct cluster passes every generic scenario and test plan, and an interrupted run leaves nothing on it.
import { globSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { plainCase, plainTiming } from './case.ts'
import { examine } from './truth/properties.ts'
import { examineFirst } from './truth/sample.ts'
import { hasTrait, scenarioIds } from './truth/scenarios.ts'

const passes = { outcome: 'right', why: 'a correct cluster: pass', runs: 1 }

test('cases are drawn from every generic scenario and every plan', () => {
  const files = [
    ...globSync('any/*.ts', { cwd: join(import.meta.dirname, '../../scenarios') }),
    ...globSync('plans/*.yaml', { cwd: import.meta.dirname }),
  ]
  expect(scenarioIds.toSorted()).toEqual(files.map(file => file.replace(/\.\w+$/, '')).sort())
})

test.each(scenarioIds)('a correct cluster passes %s', async id => {
  const finding = await examineFirst(
    ({ scenarios, defect, interruptAtMs, timing, topology }) =>
      scenarios.includes(id) &&
      !defect &&
      interruptAtMs === undefined &&
      timing.rejoinMs < 10_000 &&
      // With a long limit, a pair's standby gets five minutes to take over.
      !(topology === 'pair' && hasTrait(id, 'partition')),
  )
  expect(finding).toEqual(passes)
})

test('the probes see each recovery of a rolling upgrade before the next node goes', async () => {
  const timing = { ...plainTiming, rejoinMs: 8000 }
  const given = plainCase('any/upgrade', { topology: 'active-active', endpoints: 'per-node', timing })
  expect(await examine(given)).toEqual(passes)
})

test('an active node that restores the quorum may take longer to catch up than an outage may last', async () => {
  const slow = { timing: { ...plainTiming, rejoinMs: 45_000 }, limits: { outage: 15_000 } }
  expect(await examine(plainCase('any/two-node-failure', { topology: 'active-active', ...slow }))).toEqual(passes)
})

test('a failover of five minutes passes if the limit allows it', async () => {
  const timing = { ...plainTiming, failoverMs: 300_000 }
  expect(await examine(plainCase('any/primary-services-killed', { timing }))).toEqual(passes)
})

test.each([0, 3000, 6000, 9000, 12_000, 20_000, 30_000, 40_000])(
  'a run that is interrupted soon after %i ms heals everything',
  async ms => {
    const finding = await examineFirst(({ interruptAtMs = -1 }) => interruptAtMs >= ms && interruptAtMs < ms + 3000)
    expect(finding).toEqual({ outcome: 'right', why: 'interrupted and healed', runs: 1 })
  },
)
