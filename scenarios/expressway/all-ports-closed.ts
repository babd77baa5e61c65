// A firewall closes every port that peers have between them, and leaves clients alone: the peers are apart, and serve on.
import { lostPeers } from 'haywire/expressway'
import { closePorts } from 'haywire/faults'

export default lostPeers('expressway/all-ports-closed', {
  title: 'With all ports between them closed, peers serve on; once they are open, the primary’s configuration wins',
  rows: ['EXP-18'],
  fault: node => closePorts(node, ['tcp 4371', 'tcp 4372', 'udp 1719']),
  runOn: true,
  cutsCalls: true,
  checks: ['no-write-fails', 'reads-see-no-gap'],
  needs: ['root-shell', 'nft'],
})
