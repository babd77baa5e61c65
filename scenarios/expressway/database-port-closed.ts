// A firewall closes the port by which a peer's database replicates: both ends serve on with alarms, and can be changed.
import { lostPeers } from 'haywire/expressway'
import { closePorts } from 'haywire/faults'

export default lostPeers('expressway/database-port-closed', {
  title:
    'With port 4372 between them closed, peers serve on with two alarms; once it is open, the primary’s configuration wins',
  rows: ['EXP-19'],
  fault: node => closePorts(node, ['tcp 4372']),
  runOn: true,
  checks: ['no-write-fails', 'reads-see-no-gap'],
  needs: ['root-shell', 'nft'],
})
