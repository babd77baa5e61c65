// Restarts the cluster by Cisco's procedure: the primary first, then each peer once the previous one is back. At least
// one peer serves at all times.
import { scenario } from 'haywire'
import { restartPeers } from 'haywire/expressway'

export default scenario(
  {
    system: 'expressway',
    title: 'Rolling restart, primary first: healthy after each restart, and replication continues',
    needs: ['second-peer', 'root-shell'],
    disruption: { failure: 'graceful-stop', affects: 'all' },
    checks: ['console-as-documented'],
    covers: ['EXP-32', 'EXP-33', 'EXP-53', 'EXP-54', 'EXP-58'],
    timeout: '60min',
  },
  async t => {
    await restartPeers(t.expressway, { rows: ['EXP-53'], order: (primary, others) => [primary, ...others] })
  },
)
