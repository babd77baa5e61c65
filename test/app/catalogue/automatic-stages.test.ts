// What surrounds a user's scenario in every run: stages that it does not state, and calls that it does not await.
import { expect, test } from 'vitest'
import { dryRun } from '../../../app/catalogue/dry-run.ts'
import { perSystem } from '../../../app/catalogue/per-system.ts'
import { withStrictCalls } from '../../../app/catalogue/strict-context.ts'
import { powerOff } from '../../../harness/faults/node/power-off.ts'
import { scenario } from '../../../harness/api/index.ts'
import { pair } from '../../harness/systems/generic/pair.ts'

async function stagesOf(body): Promise<string[]> {
  const [planned] = perSystem(scenario({ title: 'Mine', systems: ['described'] }, body), 'mine')
  const stages: string[] = []
  await dryRun(pair, planned, event => event.does === 'stage' && stages.push(event.stage))
  return stages
}

test('the stages follow the faults', async () => {
  const stages = await stagesOf(async t => {
    await using fault = await t.cluster.inject(powerOff(await t.primary()))
    await fault.heal()
  })
  expect(stages).toEqual(['fault', 'observe', 'heal', 'settle'])
})

test('a scenario that states a stage gets no others', async () => {
  const stages = await stagesOf(async t => {
    t.stage('fault')
    await using _ = await t.cluster.inject(powerOff(await t.primary()))
  })
  expect(stages).toEqual(['fault'])
})

test('a hold that only the real run reaches must be awaited too, and its rejection ends nothing else', async () => {
  const { body } = withStrictCalls(
    scenario({ title: 'Mine' }, async t => {
      const fault = await t.cluster.inject(powerOff('n1'))
      if (!t.dryRun) void fault.hold('30s', t.signal)
    }),
  )
  const lease = { hold: () => Promise.reject(new Error('aborted')) }
  const t = { dryRun: false, stage: () => undefined, cluster: { inject: async () => lease } }
  await expect(body(t as never)).rejects.toThrow('the scenario does not wait for hold()')
})
