// Corosync of the active server hangs: it is there, and passes nothing on.
import { pauseProcess } from 'haywire/faults'
import { componentFailure, unplannedOutage } from 'haywire/ssm'

export default componentFailure('ssm/hang-of-corosync', {
  title: 'When corosync hangs on the active server, one server serves, and they find each other again when it goes on',
  fault: active => pauseProcess(active, 'corosync'),
  lasts: '30s',
  outage: unplannedOutage,
  viewsMayDiffer: true,
})
