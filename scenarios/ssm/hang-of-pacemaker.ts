// Pacemaker of the active server hangs, all its daemons: it neither stops nor starts anything.
import { pauseProcess } from 'haywire/faults'
import { componentFailure, pacemakerDaemons, unplannedOutage } from 'haywire/ssm'

export default componentFailure('ssm/hang-of-pacemaker', {
  title: 'When pacemaker hangs on the active server, one server serves, and the cluster is whole again when it goes on',
  fault: active => pauseProcess(active, ...pacemakerDaemons),
  lasts: '30s',
  outage: unplannedOutage,
})
