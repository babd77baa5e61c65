// A firewall blocks a peer's database replication port. Both sides raise alarms, keep serving and accept changes.
import { lostPeers } from 'haywire/expressway'
import { closePorts } from 'haywire/faults'

export default lostPeers('expressway/database-port-closed', {
  title: 'Port 4372 blocked between peers: they keep serving with two alarms, and the primary’s configuration wins',
  rows: ['EXP-19'],
  fault: node => closePorts(node, ['tcp 4372']),
  runOn: true,
  checks: ['no-write-fails', 'reads-see-no-gap'],
  needs: ['root-shell', 'nft'],
})
