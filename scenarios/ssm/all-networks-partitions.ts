// The active server keeps running but loses all networks, in each kind of partition: it steps down, and the standby
// takes over.
import { message, scenario } from 'haywire'
import { cardTaken, giveUp, guardGivesUp, partitionTheActive, unplannedOutage } from 'haywire/ssm'

// Cisco does not document this case. We expect what ssm/isolation-of-the-active shows for dropped packets: the server
// releases everything within T1 (the step-down timer), even in a one-way partition, because it cannot learn that the
// standby took over. T2 (the takeover timer) is not checked: if the server can still send, it announces that it stepped
// down, and the standby need not wait. Links are never set down, because Haywire needs one to reach the server.
export default scenario(
  {
    system: 'ssm',
    title: 'Active server partitioned on all networks, one-way too: it steps down within T1, the standby takes over',
    needs: ['firewall'],
    uses: ['network-cards'],
    disruption: { failure: 'partition' },
    checks: ['no-automatic-failback'],
    limits: { outageMs: unplannedOutage, giveUpMs: giveUp },
    expectedLines: [...guardGivesUp, ...cardTaken],
    timeout: '8min',
    long: true,
  },
  async t => {
    await partitionTheActive(t.ssm, {
      networks: ['public', 'heartbeat'],
      other: message('step.survivor-alone', 'the surviving server'),
    })
  },
)
