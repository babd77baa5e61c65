// The server that took over in good order loses power: the one that was stopped before has to serve again.
import { powerOff } from 'haywire/faults'
import { cardTaken, haStop, inTurn, unplannedOutage } from 'haywire/ssm'

export default inTurn('ssm/power-loss-after-a-handover', {
  title: 'A server that handed over takes over again when the other one loses power',
  faults: [haStop, powerOff],
  outage: unplannedOutage,
  needs: ['power'],
  expectedLines: cardTaken,
})
