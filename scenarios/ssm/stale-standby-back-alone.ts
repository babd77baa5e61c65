// The standby is isolated, and the active server continues and then dies. When the standby reconnects, it has no peer
// to tell it that it is stale.
import { isolate, powerOff } from 'haywire/faults'
import { staleStandby } from 'haywire/ssm'

export default staleStandby('ssm/stale-standby-back-alone', {
  title: 'Isolated standby reconnects after the active server died: the stale standby is not promoted',
  long: true,
  cutOff: standby => isolate(standby),
  lose: active => powerOff(active),
  backAlone: true,
})
