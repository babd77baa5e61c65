// Corosync of the active server is killed: without it nobody keeps that server from being replaced, so it must not go
// on as before.
import { killProcess } from 'haywire/faults'
import { componentFailure, guardGivesUp, unplannedOutage } from 'haywire/ssm'

export default componentFailure('ssm/kill-of-corosync', {
  title: 'When corosync dies on the active server, one server serves again and nothing acknowledged is lost',
  fault: active => killProcess(active, 'corosync'),
  lasts: '20s',
  outage: unplannedOutage,
  expectedLines: guardGivesUp,
  mends: true,
})
