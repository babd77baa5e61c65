// HA is stopped and started on whichever server is active, again and again: the service goes back and forth.
import { haStop, inTurn, plannedOutage } from 'haywire/ssm'

export default inTurn('ssm/handovers-in-a-row', {
  title: 'Three handovers in a row take no longer than one, and nothing acknowledged is lost',
  faults: [haStop, haStop, haStop],
  outage: plannedOutage,
  needs: [],
})
