// Each server loses power in its turn while it is the active one.
import { powerOff } from 'haywire/faults'
import { cardTaken, inTurn, unplannedOutage } from 'haywire/ssm'

export default inTurn('ssm/power-losses-in-a-row', {
  title: 'When one server after the other loses power while it is active, the other one serves each time',
  faults: [powerOff, powerOff],
  outage: unplannedOutage,
  needs: ['power'],
  expectedLines: cardTaken,
})
