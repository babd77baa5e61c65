import { othersThan, type ScenarioContext } from 'haywire'
import { powerOff } from 'haywire/faults'
import { haywireFixture, haywireMatchers } from 'haywire/vitest'
import { test as base, expect } from 'vitest'

expect.extend(haywireMatchers)
const test = base.extend<{ t: ScenarioContext }>({
  t: haywireFixture({ target: `${import.meta.dirname}/target.yaml`, yes: 'compose-etcd' }),
})

test('etcd keeps serving when its leader loses power', { timeout: 600_000 }, async ({ t }) => {
  const leader = await t.primary()
  const others = othersThan(leader, t.cluster)
  await using fault = await t.cluster.inject(powerOff(leader))
  await t.expectServed(others)
  expect((await fetch(`http://${others[0].addresses.public}:2379/version`)).ok).toBe(true) // your own code
  await fault.heal()

  await expect(t).toHaveNoSplitBrain()
  await expect(t).toHaveNoDataLoss()
  await expect(t).toHaveOutageShorterThan('10s')
})
