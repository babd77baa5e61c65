// One failover and recovery of any cluster, for scenarios that repeat it.
import { powerOff } from '../../faults/node/power-off.ts'
import { othersThan } from '../../scenario/define.ts'
import type { ScenarioContext } from '../../scenario/context.ts'

/** Powers the primary off until another node serves, then waits until the cluster is healthy again. */
export async function loseThePrimary(t: ScenarioContext): Promise<void> {
  const primary = await t.primary()
  t.stage('fault')
  await using fault = await t.cluster.inject(powerOff(primary))
  t.stage('observe')
  await t.expectServed(othersThan(primary, t.cluster))

  t.stage('heal')
  await fault.heal()
  t.stage('settle')
  await t.expectHealthy()
}
