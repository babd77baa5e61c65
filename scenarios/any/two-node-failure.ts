// Two nodes lose power, in three ways. If the others are a majority they serve. If not, they stop, and service returns
// as soon as quorum does.
import { message, othersThan, scenario, type ClusterNode, type Lease, type ScenarioContext } from 'haywire'
import { powerOff } from 'haywire/faults'

export default scenario(
  {
    title: 'Two nodes lose power: a majority serves, a minority stops, no data loss',
    needs: ['power', 'three-nodes', 'quorum-rule'],
    disruption: { failure: 'node-loss', affects: 'several', checkSurvivors: false },
    systems: ['generic'],
  },
  async t => {
    await t.expectServed(t.cluster.nodes)

    await t.step(message('step.two-lost-together', 'the primary and a standby lose power together'), async () => {
      const primary = await t.primary()
      await loseTogether(t, primary, othersThan(primary, t.cluster)[0])
    })

    await t.step(message('step.two-lost-in-turn', 'the primary loses power, and then its successor'), async () => {
      const primary = await t.primary()
      const others = othersThan(primary, t.cluster)
      t.stage('fault')
      await using first = await t.cluster.inject(powerOff(primary))
      await t.expectServed(others)
      const successor = await t.primary(others)
      await using second = await t.cluster.inject(powerOff(successor))
      await recover(t, [primary, first], [successor, second], 'majority')
    })

    await t.step(message('step.primary-survives', 'two other nodes lose power, and the primary survives'), async () => {
      const [one, another = one] = othersThan(await t.primary(), t.cluster)
      // The node that returns first should have data, and witnesses are listed last.
      await loseTogether(t, another, one)
    })
  },
)

type Loss = [node: ClusterNode, fault: Lease]

async function loseTogether(t: ScenarioContext, one: ClusterNode, another: ClusterNode): Promise<void> {
  t.stage('fault')
  const [first, second] = await Promise.all([t.cluster.inject(powerOff(one)), t.cluster.inject(powerOff(another))])
  const { target } = t.cluster
  // The cluster had no time to drop either node from its members.
  const waitsForAll = 'quorumReturnsWith' in target && target.quorumReturnsWith === 'all-members'
  await recover(t, [one, first], [another, second], waitsForAll ? 'all-members' : 'majority')
}

/** The node that was lost last returns first: a cluster may rightly refuse to serve from an outdated copy. */
async function recover(
  t: ScenarioContext,
  [firstLost, first]: Loss,
  [lastLost, second]: Loss,
  returnsWith: 'majority' | 'all-members',
): Promise<void> {
  const returned = othersThan(firstLost, t.cluster)
  const survivors = returned.filter(({ name }) => name !== lastLost.name)

  t.stage('observe')
  if (t.mustServe(survivors)) await t.expectServed(survivors)
  // The checks judge what a minority does meanwhile.
  await Promise.all([first, second].map(fault => fault.hold(t.detectionTime, t.signal, { until: 'failover' })))

  t.stage('heal')
  await second.heal()
  if (t.mustServe(returnsWith === 'majority' ? returned : survivors)) await t.expectServed(returned)
  await first.heal()
  t.stage('settle')
  await t.expectHealthy()
}
