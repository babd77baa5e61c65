// The new active server loses power after a planned switchover, so the original one must take over again.
import { powerOff } from 'haywire/faults'
import { cardTaken, haStop, inTurn, unplannedOutage } from 'haywire/ssm'

export default inTurn('ssm/power-loss-after-a-switchover', {
  title: 'Power loss after a switchover: the original active server takes over again',
  faults: [haStop, powerOff],
  outage: unplannedOutage,
  needs: ['power'],
  expectedLines: cardTaken,
})
