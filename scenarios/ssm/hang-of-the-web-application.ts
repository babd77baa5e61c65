// The web application hangs on the active server: its port accepts connections, but it serves no page.
import { pauseProcess } from 'haywire/faults'
import { componentFailure, webLoss } from 'haywire/ssm'

export default componentFailure('ssm/hang-of-the-web-application', {
  title: 'Web application hangs on the active server: pages are served again within the limit',
  fault: active => pauseProcess(active, 'ssm-web'),
  lasts: '25s',
  outage: webLoss,
})
