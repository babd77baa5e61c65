// All Pacemaker daemons are killed on the active server, which leaves its resources running unmanaged.
import { killProcess } from 'haywire/faults'
import { componentFailure, guardGivesUp, pacemakerDaemons, unplannedOutage } from 'haywire/ssm'

export default componentFailure('ssm/kill-of-pacemaker', {
  title: 'Pacemaker killed on the active server: one server serves again, no data loss',
  fault: active => killProcess(active, ...pacemakerDaemons),
  lasts: '20s',
  outage: unplannedOutage,
  expectedLines: guardGivesUp,
  selfHeals: true,
})
