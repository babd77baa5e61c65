// The web application is killed on the active server, and the cluster restarts it.
import { killProcess } from 'haywire/faults'
import { componentFailure, webLoss } from 'haywire/ssm'

export default componentFailure('ssm/kill-of-the-web-application', {
  title: 'Web application killed on the active server: it serves again within the limit',
  fault: active => killProcess(active, 'ssm-web'),
  lasts: '20s',
  outage: webLoss,
  selfHeals: true,
  forgets: true,
})
