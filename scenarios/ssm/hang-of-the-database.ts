// PostgreSQL hangs on the active server: its port accepts connections, but it never answers.
import { pauseProcess } from 'haywire/faults'
import { componentFailure, databaseHangs, databaseKilled, writesAfterHang } from 'haywire/ssm'

export default componentFailure('ssm/hang-of-the-database', {
  title: 'PostgreSQL hangs on the active server: one server serves again, no data loss',
  fault: active => pauseProcess(active, 'postgres'),
  lasts: '60s',
  outage: databaseHangs,
  stall: writesAfterHang,
  // The cluster kills the database when stopping it times out.
  expectedLines: databaseKilled,
})
