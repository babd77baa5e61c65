// What decides by time who may be active dies on the active server: nobody notices, and it is there again.
import { killProcess } from 'haywire/faults'
import { componentFailure, readGap, writeStall } from 'haywire/ssm'

export default componentFailure('ssm/kill-of-the-guard', {
  title: 'When the guard dies on the active server clients notice nothing, and it runs again by itself',
  fault: active => killProcess(active, 'ssm-guard'),
  lasts: '10s',
  outage: readGap,
  stall: writeStall,
  mends: true,
})
