// Found and shrunk by `haywire explore`. docs/internals/defects.md describes the failure.
import { scenario } from 'haywire'
import { flapLinks, powerOff } from 'haywire/faults'

export default scenario(
  {
    title:
      'The primary has flapping links, after recovery the primary has no power for 3 s: the cluster recovers, with no data loss',
    needs: ['root-shell', 'nft', 'power'],
    disruption: { failure: 'overlapping' },
  },
  async t => {
    const primary = await t.primary()

    t.stage('fault')
    await using first = await t.cluster.inject(flapLinks(primary, [20, 100, 500]))
    await first.heal()
    await t.expectHealthy()
    await t.expectServed(t.cluster.nodes)
    await using second = await t.cluster.inject(powerOff(await t.primary()))
    await second.hold('3s', t.signal)
    await second.heal()

    t.stage('settle')
    await t.expectHealthy()
    await t.expectServed(t.cluster.nodes)
  },
)
