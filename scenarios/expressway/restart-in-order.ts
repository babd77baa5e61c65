// Restarts the cluster by Cisco's procedure: the primary first, then each peer once the previous one is back. At least
// one peer serves at all times.
import { restarts } from 'haywire/expressway'

export default restarts('expressway/restart-in-order', {
  title: 'Rolling restart, primary first: healthy after each restart, and replication continues',
  rows: ['EXP-53'],
  order: (primary, others) => [primary, ...others],
})
