// Each server in turn is shut down gracefully, as for hardware maintenance, and powered on again.
import { shutDown } from 'haywire/faults'
import { inTurn, unplannedOutage } from 'haywire/ssm'

export default inTurn('ssm/shutdowns-in-a-row', {
  title: 'Each server shut down in turn: its peer takes over, and it rejoins as standby after booting',
  faults: [shutDown, shutDown],
  outage: unplannedOutage,
  needs: ['power', 'root-shell'],
})
