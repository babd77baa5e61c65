// The active server loses the clients' network in every way a network can be lost, and keeps the heartbeat: the service
// goes to where clients can reach it.
import { message } from 'haywire'
import { cardTaken, cutsOfTheActive, outOfReach } from 'haywire/ssm'

// The documents are silent on it. A server that no client can reach serves nobody, however healthy it is, while its
// standby is whole and in reach: an operator demands a handover, also where one direction still works, for half a link
// answers nobody. The servers hear each other on the heartbeat network, so nobody has to wait for T2, and nothing is
// lost. There is no way with the link down: we reach the servers by this very network, and nobody could bring it up
// again.
export default cutsOfTheActive('ssm/public-cuts', {
  title:
    'However the active server loses the public network, the service is handed over to the server that clients can reach',
  networks: ['public'],
  outage: outOfReach,
  other: message('step.server-in-reach', 'the server in reach'),
  // What is cut is not the heartbeat.
  page: (lost, other) => ({
    heartbeat: 'Connected',
    active: { node: other.name, state: 'Active' },
    standby: { node: lost.name },
  }),
  expectedLines: cardTaken,
})
