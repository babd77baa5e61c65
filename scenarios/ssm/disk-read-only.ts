// The active server's database disk returns errors and the kernel remounts it read-only: the database crashes at its
// next write and cannot restart.
import { scenario } from 'haywire'
import { diskReadOnly } from 'haywire/faults'
import { convergence, diskIsReadOnly, failComponent } from 'haywire/ssm'

// We expect the standby to take over, no unsaved account to be reported as saved, and a reboot, which checks the disk,
// to repair the server.
export default scenario(
  {
    system: 'ssm',
    title: "Active server's database disk turns read-only: one server accepts writes again, no data loss",
    needs: ['workload', 'recorder', 'root-shell', 'database-disk', 'power'],
    disruption: { failure: 'disk-full' },
    limits: { convergenceMs: convergence },
    expectedLines: diskIsReadOnly,
    timeout: '5min',
    long: true,
  },
  async t => {
    await failComponent(t.ssm, { fault: active => diskReadOnly(active), lasts: '60s' })
  },
)
