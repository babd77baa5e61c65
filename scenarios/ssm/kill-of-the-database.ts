// All PostgreSQL processes are killed on the active server.
import { killProcess } from 'haywire/faults'
import { componentFailure, databaseKilled, databaseLoss } from 'haywire/ssm'

export default componentFailure('ssm/kill-of-the-database', {
  title: 'PostgreSQL killed on the active server: one server serves again, no data loss',
  fault: active => killProcess(active, 'postgres'),
  lasts: '25s',
  outage: databaseLoss,
  expectedLines: databaseKilled,
  selfHeals: true,
})
