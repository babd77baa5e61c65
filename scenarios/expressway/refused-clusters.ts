// Enters cluster settings that System > Clustering must reject. Runs only on targets that are known to reject them.
import { message, scenario } from 'haywire'
import { enforce, expectNotSaved } from 'haywire/expressway'

export default scenario(
  {
    system: 'expressway',
    title: 'Gap in the peer list, or an IP address with TLS verification enforced: the settings are rejected',
    needs: ['second-peer', 'peers-by-name', 'refusing-pages'],
    disruption: 'procedure',
    checks: ['gui-as-documented'],
    covers: ['EXP-02', 'EXP-24'],
    timeout: '10min',
  },
  async t => {
    const { expressway } = t
    const { primary, peer } = await expressway.roles()
    const number = await expressway.numberOf(peer)

    t.stage('observe')
    const refused = { ...enforce, [`Peer ${number} address`]: peer.address('public') }
    await expectNotSaved(expressway, primary, refused, {
      what: message('step.enforce-with-ip-address', 'Enforce with an IP address'),
      rows: ['EXP-24'],
    })
    await expectNotSaved(
      expressway,
      primary,
      { [`Peer ${number} address`]: '', 'Peer 6 address': peer.address('public') },
      { what: message('step.gap-between-peers', 'a gap in the peer list'), rows: ['EXP-02'] },
    )
  },
)
