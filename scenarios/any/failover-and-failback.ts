// The primary loses power and rejoins as a standby. Then the target's `faults.switchover` gives it the role back.
import { loseThePrimary, othersThan, scenario } from 'haywire'
import { switchover } from 'haywire/faults'

export default scenario(
  {
    title: 'Failover, then failback to the original primary: replication reverses each time',
    needs: ['power', 'switchover', 'second-node'],
    disruption: { failure: 'node-loss', checkSurvivors: false },
    systems: ['generic'],
  },
  async t => {
    const original = await t.primary()
    await loseThePrimary(t)

    const successor = t.dryRun ? othersThan(original, t.cluster)[0] : await t.primary()
    // The cluster has failed back by itself. `no-automatic-failback` judges whether it may.
    if (successor.name === original.name) return

    t.stage('fault')
    await using fault = await t.cluster.inject(switchover(successor, original, t.cluster))
    t.stage('observe')
    await t.expectServed(othersThan(successor, t.cluster))

    t.stage('heal')
    await fault.heal()
    t.stage('settle')
    await t.expectHealthy()

    const primary = await t.primary()
    if (primary.name !== original.name)
      throw new Error(`there was no failback: \`faults.switchover\` chose ${primary}, not the candidate ${original}`)
  },
)
