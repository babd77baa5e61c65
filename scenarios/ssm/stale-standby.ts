// The heartbeat network is partitioned while clients reach both servers, then the active server dies: the stale standby
// is not promoted.
import { isolate, powerOff } from 'haywire/faults'
import { staleStandby } from 'haywire/ssm'

export default staleStandby('ssm/stale-standby', {
  title: 'Active server dies during a heartbeat partition: the stale standby is not promoted',
  cutOff: standby => isolate(standby, { from: ['heartbeat'] }),
  lose: active => powerOff(active),
})
