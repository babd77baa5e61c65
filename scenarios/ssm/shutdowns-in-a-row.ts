// Each server is shut down by its own system, as for work on the machine, and switched on again.
import { shutDown } from 'haywire/faults'
import { inTurn, unplannedOutage } from 'haywire/ssm'

export default inTurn('ssm/shutdowns-in-a-row', {
  title: 'Whichever server is shut down the other one serves, and the first is its standby again after its next start',
  faults: [shutDown, shutDown],
  outage: unplannedOutage,
  needs: ['power', 'root-shell'],
})
