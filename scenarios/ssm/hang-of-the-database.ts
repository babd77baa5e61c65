// PostgreSQL of the active server hangs: it holds its port, takes connections, and answers nothing.
import { pauseProcess } from 'haywire/faults'
import { componentFailure, databaseHangs, databaseKilled, writesAfterHang } from 'haywire/ssm'

export default componentFailure('ssm/hang-of-the-database', {
  title: 'When PostgreSQL hangs on the active server, one server serves again and nothing acknowledged is lost',
  fault: active => pauseProcess(active, 'postgres'),
  lasts: '60s',
  outage: databaseHangs,
  stall: writesAfterHang,
  // A stop that hangs is followed by a kill.
  expectedLines: databaseKilled,
})
