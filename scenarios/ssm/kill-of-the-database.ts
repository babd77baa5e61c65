// PostgreSQL of the active server is killed, every process of it.
import { killProcess } from 'haywire/faults'
import { componentFailure, databaseKilled, databaseLoss } from 'haywire/ssm'

export default componentFailure('ssm/kill-of-the-database', {
  title: 'When PostgreSQL dies on the active server, one server serves again and nothing acknowledged is lost',
  fault: active => killProcess(active, 'postgres'),
  lasts: '25s',
  outage: databaseLoss,
  expectedLines: databaseKilled,
  mends: true,
})
