// Each server in turn loses power while it is active.
import { powerOff } from 'haywire/faults'
import { cardTaken, inTurn, unplannedOutage } from 'haywire/ssm'

export default inTurn('ssm/power-losses-in-a-row', {
  title: 'Each server loses power in turn while active: the standby takes over each time',
  faults: [powerOff, powerOff],
  outage: unplannedOutage,
  needs: ['power'],
  expectedLines: cardTaken,
})
