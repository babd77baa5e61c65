// Peers with two network cards connect over the internal one. Once the cluster maps their names to other addresses,
// every peer must use the mapping instead of DNS, also with TLS verification enforced.
import { message, scenario, type ClusterNode } from 'haywire'
import {
  changeClustering,
  enforce,
  expectGreen,
  expectNotSaved,
  expectState,
  mapAddress,
  readdress,
  restart,
  restartByPage,
  restartInOrder,
  Unreadable,
  type Expressway,
} from 'haywire/expressway'

const mappingOn = { 'Cluster address mapping enabled': 'On' }

export default scenario(
  {
    system: 'expressway',
    title: 'Address mapping set on the primary: overrides DNS on every peer, also with TLS verification enforced',
    needs: ['second-peer', 'second-network-card', 'peers-by-name'],
    disruption: 'procedure',
    checks: ['gui-as-documented', 'configuration-follows-the-primary', 'every-fault-proven-and-healed'],
    covers: ['EXP-14', 'EXP-43', 'EXP-44', 'EXP-45'],
    timeout: '120min',
  },
  async t => {
    const { expressway, cluster } = t
    const { timeouts } = expressway
    const { primary, lastPeer } = await expressway.roles()
    const peers = cluster.nodes.map(node => {
      const [inner = '', outer = ''] = Object.values(node.addresses)
      return { node, fqdn: expressway.fullName(node), inner, outer }
    })
    /** Expects each peer's Clustering page to resolve the other peers to their addresses on this network. */
    const expectKnownBy = async (network: 'inner' | 'outer', rows: string[]): Promise<void> => {
      for (const viewer of cluster.nodes)
        for (const { node, fqdn, [network]: address } of peers)
          if (node !== viewer)
            await expectState(
              expressway,
              viewer,
              fqdn,
              new RegExp(`^Active .*'${fqdn}' as '${address.replaceAll('.', '\\.')}'`),
              { rows, within: timeouts.copy },
            )
    }

    t.stage('steady')
    await expectKnownBy('inner', ['EXP-14'])
    await expectCertifiedNamesOnly(expressway, primary, lastPeer)

    // Cisco's document forbids clustering over the external addresses. On a twin both network cards are equivalent.
    if (!cluster.target.twin) return

    t.stage('fault')
    await using mappings = new AsyncDisposableStack()
    for (const { fqdn, outer } of peers)
      mappings.use(await cluster.inject(mapAddress(primary, { fqdn, address: outer })))
    await using enabled = await cluster.inject(changeClustering(primary, mappingOn))
    t.stage('observe')
    await expectKnownBy('outer', ['EXP-43', 'EXP-44'])
    // DNS returns the internal addresses, so this shows that the mapping survives a reboot.
    await restartByPage(expressway, lastPeer, 'Reboot')
    await expectKnownBy('outer', ['EXP-43', 'EXP-44'])
    await using enforced = await cluster.inject(changeClustering(primary, enforce))
    await restartInOrder(expressway, primary, { rows: ['EXP-45'] })

    t.stage('heal')
    await enforced.heal()
    await enabled.heal()
    await mappings.disposeAsync()
    await restartInOrder(expressway, primary)
    t.stage('settle')
    await expectKnownBy('inner', ['EXP-44'])
    await expectGreen(expressway, cluster.nodes)
  },
)

/**
 * Renames a peer to a name that only the mapping resolves. Its certificate lacks that name, so Enforce must be
 * rejected.
 */
async function expectCertifiedNamesOnly(
  expressway: Expressway,
  primary: ClusterNode,
  peer: ClusterNode,
): Promise<void> {
  const { cluster, console, timeouts, story } = expressway
  const fqdn = expressway.fullName({ name: `${peer.name}-mapped` })

  story.stage('fault')
  await using mapping = await cluster.inject(mapAddress(primary, { fqdn, address: peer.address('public') }))
  await using enabled = await cluster.inject(changeClustering(primary, mappingOn))
  // A peer rejects an address that it cannot resolve, so wait for the mapping first.
  await expressway.bySurface(cluster.nodes, {
    title: node => message('step.has-mapping', '{node} has the address mapping for {name}', { node, name: fqdn }),
    check: 'configuration-follows-the-primary',
    expected: `mapping enabled, with an entry for ${fqdn}`,
    rows: ['EXP-43'],
    within: timeouts.copy,
    surfaces: {
      console: [
        'settings',
        async (node, signal) => (await console.settings(node, 'Cluster', signal)).map(({ value }) => value),
      ],
    },
    judge: values => ({
      satisfied: ['on', fqdn.toLowerCase()].every(wanted => values.some(value => value.toLowerCase() === wanted)),
      observed: values.filter(value => value !== '').join(', ') || 'nothing',
    }),
  })
  await story.expect(
    message('step.mapping-on-system-clustering', 'the address mapping on System > Clustering of {node}', {
      node: primary,
    }),
    {
      check: 'gui-as-documented',
      expected: 'fields for the FQDN and the IP address, and a link that suggests mappings',
      rows: ['EXP-43'],
      look: async signal => {
        const fields = ['FQDN:', 'IP:']
        const { labels, links } = await expressway.pagesOf(primary).clusteringLayout(signal, fields)
        const missing = [
          ...fields.filter(label => !labels.includes(label)),
          ...['Suggest mappings based on system information'].filter(link => !links.includes(link)),
        ]
        // The mapping is proven by its effect. Only a twin is known to use the document's words.
        if (missing.length > 0 && !cluster.target.twin)
          throw new Unreadable(`the page does not show ${missing.join(', ')}`, { isLeftOut: true })
        return {
          value: missing,
          satisfied: missing.length === 0,
          observed: missing.length > 0 ? `missing: ${missing.join(', ')}` : 'all present',
        }
      },
    },
  )
  const renamed = await readdress(expressway, peer, fqdn)
  await restart(expressway, peer)
  story.stage('observe')
  await expectGreen(expressway, cluster.nodes, { rows: ['EXP-44'] })
  await expectNotSaved(expressway, primary, enforce, {
    what: message(
      'step.enforce-with-mapped-name-that-certificate',
      'Enforce with a mapped name that is not in the certificate',
    ),
    rows: ['EXP-45'],
  })

  story.stage('heal')
  for (const lease of renamed) await lease.heal()
  await restart(expressway, peer)
  await expectGreen(expressway, cluster.nodes)
  await enabled.heal()
  await mapping.heal()
}
