// Pacemaker of the active server is killed, all its daemons at once: nobody looks after what they had started.
import { killProcess } from 'haywire/faults'
import { componentFailure, guardGivesUp, pacemakerDaemons, unplannedOutage } from 'haywire/ssm'

export default componentFailure('ssm/kill-of-pacemaker', {
  title: 'When pacemaker dies on the active server, one server serves again and nothing acknowledged is lost',
  fault: active => killProcess(active, ...pacemakerDaemons),
  lasts: '20s',
  outage: unplannedOutage,
  expectedLines: guardGivesUp,
  mends: true,
})
