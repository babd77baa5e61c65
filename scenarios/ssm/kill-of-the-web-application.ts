// The web application of the active server is killed: the cluster starts it again.
import { killProcess } from 'haywire/faults'
import { componentFailure, webLoss } from 'haywire/ssm'

export default componentFailure('ssm/kill-of-the-web-application', {
  title: 'When the web application dies on the active server, it serves again within the bound',
  fault: active => killProcess(active, 'ssm-web'),
  lasts: '20s',
  outage: webLoss,
  mends: true,
  forgets: true,
})
