// HA is repeatedly stopped and started on the current active server, so the service moves back and forth.
import { haStop, inTurn, plannedOutage } from 'haywire/ssm'

export default inTurn('ssm/switchovers-in-a-row', {
  title: 'Three switchovers in a row: each within the usual limit, no data loss',
  faults: [haStop, haStop, haStop],
  outage: plannedOutage,
  needs: [],
})
