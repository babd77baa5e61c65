// Corosync hangs on the active server: the process exists but forwards no messages.
import { pauseProcess } from 'haywire/faults'
import { componentFailure, unplannedOutage } from 'haywire/ssm'

export default componentFailure('ssm/hang-of-corosync', {
  title: 'Corosync hangs on the active server: one server serves, the cluster re-forms when Corosync resumes',
  fault: active => pauseProcess(active, 'corosync'),
  lasts: '30s',
  outage: unplannedOutage,
  viewsMayDiffer: true,
})
