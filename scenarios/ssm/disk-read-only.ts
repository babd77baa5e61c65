// The active server's database disk returns errors and the kernel remounts it read-only: the database crashes at its
// next write and cannot restart.
import { diskReadOnly } from 'haywire/faults'
import { componentFailure, diskIsReadOnly, diskRefuses } from 'haywire/ssm'

// We expect the standby to take over, no unsaved account to be reported as saved, and a reboot, which checks the disk,
// to repair the server.
export default componentFailure('ssm/disk-read-only', {
  title: "Active server's database disk turns read-only: one server accepts writes again, no data loss",
  fault: active => diskReadOnly(active),
  lasts: '60s',
  outage: diskRefuses,
  refuses: true,
  needs: ['database-disk', 'power'],
  expectedLines: diskIsReadOnly,
})
