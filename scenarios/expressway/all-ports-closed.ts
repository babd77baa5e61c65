// A firewall blocks every cluster port but no client port: the peers are partitioned and keep serving.
import { lostPeers } from 'haywire/expressway'
import { closePorts } from 'haywire/faults'

export default lostPeers('expressway/all-ports-closed', {
  title: 'All cluster ports blocked: peers keep serving, and the primary’s configuration wins afterwards',
  rows: ['EXP-18'],
  fault: node => closePorts(node, ['tcp 4371', 'tcp 4372', 'udp 1719']),
  runOn: true,
  cutsCalls: true,
  checks: ['no-write-fails', 'reads-see-no-gap'],
  needs: ['root-shell', 'nft'],
})
