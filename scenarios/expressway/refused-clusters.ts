// Enters cluster settings that System > Clustering must reject. Runs only on targets that are known to reject them.
import { message } from 'haywire'
import { enforce, expectNotSaved, plainScenario } from 'haywire/expressway'

export default plainScenario(
  'expressway/refused-clusters',
  {
    title: 'Gap in the peer list, or an IP address with TLS verification enforced: the settings are rejected',
    covers: ['EXP-02', 'EXP-24'],
    checks: ['gui-as-documented'],
    limit: '10min',
    needs: ['second-peer', 'peers-by-name', 'refusing-pages'],
  },
  async expressway => {
    const { primary, peer } = await expressway.roles()
    const number = await expressway.numberOf(peer)

    expressway.story.stage('observe')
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
