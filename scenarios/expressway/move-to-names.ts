// Moves a cluster from IP addresses to FQDNs by Cisco's procedure, one peer at a time. A cluster that already uses
// FQDNs is moved to IP addresses first. Either way it ends as it started.
import { isIP } from 'node:net'
import { scenario, type ClusterNode, type Lease } from 'haywire'
import { expectFollowing, expectGreen, expectState, modeField, readdress, restart } from 'haywire/expressway'

const mappingField = 'Cluster address mapping enabled'
/** RFC 1918 and RFC 4193 */
const privateAddress = /^(?:10\.|192\.168\.|172\.(?:1[6-9]|2\d|3[01])\.|f[cd])/i

export default scenario(
  {
    system: 'expressway',
    title: 'Peers moved from IP addresses to FQDNs: one restart each, no data loss',
    needs: ['second-peer', 'peers-by-name'],
    disruption: { failure: 'graceful-stop', affects: 'all' },
    workload: false,
    checks: ['gui-as-documented'],
    limits: {
      viewsAgreeMs: {
        limit: 60_000,
        source:
          'up to six pages are saved before the peer restarts, 10 s each; ' +
          'until then the web UI cannot reach its new address, while consoles still reach the peer',
      },
    },
    covers: ['EXP-32', 'EXP-33', 'EXP-42', 'EXP-58', 'EXP-79'],
    timeout: '180min',
  },
  async t => {
    const { expressway, cluster, story } = t
    const primary = await expressway.primary()
    const change = await expressway.change(primary, 'before-the-move')
    const hadNames = (await expressway.addresses(primary)).every(address => isIP(address) === 0)
    const expectNames = async (): Promise<void> => {
      for (const node of cluster.nodes)
        for (const peer of cluster.nodes)
          await expectState(expressway, node, expressway.fullName(peer), /^(This system|Active)/, {
            rows: ['EXP-42'],
          })
    }

    /** In Permissive mode, private addresses must work without an address mapping. */
    const expectByAddress = async (): Promise<void> => {
      const { values } = await expressway.pagesOf(primary).clusteringLayout(story.signal, [mappingField, modeField])
      // Releases without address mapping do not have this field.
      const { [mappingField]: mapping = 'Off', [modeField]: mode } = values
      const arePrivate = cluster.nodes.every(node => privateAddress.test(node.address('public')))
      if (/^off$/i.test(mapping) && /^permissive$/i.test(mode ?? '') && arePrivate)
        await expectGreen(expressway, cluster.nodes, { rows: ['EXP-79'] })
    }

    if (!hadNames) await expectByAddress()
    t.stage('fault')
    const moved: { peer: ClusterNode; saved: Lease[] }[] = []
    for (const peer of cluster.nodes) {
      const address = hadNames ? peer.address('public') : expressway.fullName(peer)
      moved.push({ peer, saved: await readdress(expressway, peer, address) })
      await restart(expressway, peer)
      await expectGreen(expressway, cluster.nodes, { rows: ['EXP-42'] })
    }
    await (hadNames ? expectByAddress() : expectNames())

    t.stage('heal')
    for (const { peer, saved } of moved) {
      for (const lease of saved) await lease.heal()
      await restart(expressway, peer)
      await expectGreen(expressway, cluster.nodes, { rows: ['EXP-42'] })
    }
    if (hadNames) await expectNames()
    t.stage('settle')
    await expectFollowing(expressway, primary, { changes: [change] })
  },
)
