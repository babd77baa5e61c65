// A firewall blocks a peer's database replication port. Both sides raise alarms, keep serving and accept changes.
import { scenario } from 'haywire'
import { losePeers } from 'haywire/expressway'
import { closePorts } from 'haywire/faults'

export default scenario(
  {
    system: 'expressway',
    title: 'Port 4372 blocked between peers: they keep serving with two alarms, and the primary’s configuration wins',
    needs: ['second-peer', 'root-shell', 'nft'],
    disruption: { failure: 'partition', affects: 'standby' },
    checks: ['no-write-fails'],
    covers: ['EXP-19', 'EXP-32', 'EXP-33', 'EXP-58'],
  },
  async t => {
    await losePeers(t.expressway, { rows: ['EXP-19'], fault: node => closePorts(node, ['tcp 4372']), runOn: true })
  },
)
