// The document has the primary restarted first. Where it is restarted last, its configuration still wins.
import { restarts } from 'haywire/expressway'

export default restarts('expressway/restart-in-the-wrong-order', {
  title: 'Restarted with the primary last, all peers serve again and have the primary’s configuration',
  order: (primary, others) => [...others, primary],
})
