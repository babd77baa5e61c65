// Which clusters System > Clustering does not save. Only pages that are known to refuse them are asked to.
import { message } from 'haywire'
import { enforce, expectNotSaved, plainScenario } from 'haywire/expressway'

export default plainScenario(
  'expressway/refused-clusters',
  {
    title: 'A cluster has its peers without gaps, and by name where certificates are verified: no other one is saved',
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
      { what: message('step.gap-between-peers', 'a gap between peers'), rows: ['EXP-02'] },
    )
  },
)
