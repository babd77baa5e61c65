// All Pacemaker daemons hang on the active server, so no resource is started or stopped there.
import { pauseProcess } from 'haywire/faults'
import { componentFailure, pacemakerDaemons, unplannedOutage } from 'haywire/ssm'

export default componentFailure('ssm/hang-of-pacemaker', {
  title: 'Pacemaker hangs on the active server: one server serves, the cluster recovers when Pacemaker resumes',
  fault: active => pauseProcess(active, ...pacemakerDaemons),
  lasts: '30s',
  outage: unplannedOutage,
})
