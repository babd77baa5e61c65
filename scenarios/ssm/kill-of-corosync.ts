// Corosync is killed on the active server. Nothing then stops the standby from taking over, so the server must not just
// keep serving.
import { killProcess } from 'haywire/faults'
import { componentFailure, guardGivesUp, unplannedOutage } from 'haywire/ssm'

export default componentFailure('ssm/kill-of-corosync', {
  title: 'Corosync killed on the active server: one server serves again, no data loss',
  fault: active => killProcess(active, 'corosync'),
  lasts: '20s',
  outage: unplannedOutage,
  expectedLines: guardGivesUp,
  selfHeals: true,
})
