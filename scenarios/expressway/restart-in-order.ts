// A cluster is restarted as the document has it, the primary first and each peer when the one before is back: somebody
// serves all the time.
import { restarts } from 'haywire/expressway'

export default restarts('expressway/restart-in-order', {
  title: 'Restarted one by one, the primary first, peers are green again each time, and copying goes on',
  rows: ['EXP-53'],
  order: (primary, others) => [primary, ...others],
})
