// Cisco's document says to restart the primary first. If it is restarted last, its configuration must still win.
import { restarts } from 'haywire/expressway'

export default restarts('expressway/restart-in-the-wrong-order', {
  title: 'Rolling restart, primary last: all peers serve again with the primary’s configuration',
  order: (primary, others) => [...others, primary],
})
