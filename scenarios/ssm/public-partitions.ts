// The active server loses the public network, in each kind of partition, but keeps its heartbeat: the service moves to
// the server that clients can reach.
import { message, scenario } from 'haywire'
import { cardTaken, outOfReach, partitionTheActive } from 'haywire/ssm'

// Cisco does not document this case. A server that clients cannot reach is useless however healthy it is, so we expect
// a switchover to the reachable standby, even in a one-way partition. The heartbeat network still works, so the standby
// need not wait for T2 (the takeover timer) and no data is lost. The link is never set down: Haywire reaches the
// servers over this network and could not bring it up again.
export default scenario(
  {
    system: 'ssm',
    title: 'Active server partitioned from the public network: the service moves to the server that clients can reach',
    needs: ['firewall'],
    uses: ['network-cards'],
    disruption: { failure: 'partition' },
    checks: ['no-automatic-failback'],
    limits: { outageMs: outOfReach },
    expectedLines: cardTaken,
    timeout: '8min',
    long: true,
  },
  async t => {
    await partitionTheActive(t.ssm, {
      networks: ['public'],
      other: message('step.server-in-reach', 'the reachable server'),
      // The heartbeat network is not partitioned.
      page: (lost, other) => ({
        heartbeat: 'Connected',
        active: { node: other.name, state: 'Active' },
        standby: { node: lost.name },
      }),
    })
  },
)
