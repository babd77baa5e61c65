// Cisco's document says to restart the primary first. If it is restarted last, its configuration must still win.
import { scenario } from 'haywire'
import { restartPeers } from 'haywire/expressway'

export default scenario(
  {
    system: 'expressway',
    title: 'Rolling restart, primary last: all peers serve again with the primary’s configuration',
    needs: ['second-peer', 'root-shell'],
    disruption: { failure: 'graceful-stop', affects: 'all' },
    checks: ['console-as-documented'],
    covers: ['EXP-32', 'EXP-33', 'EXP-54', 'EXP-58'],
    timeout: '60min',
  },
  async t => {
    await restartPeers(t.expressway, { order: (primary, others) => [...others, primary] })
  },
)
