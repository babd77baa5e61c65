// The active server's database disk fills up, is freed, and fills up again. Reads come from memory, so the server looks
// healthy although it cannot write.
import { scenario } from 'haywire'
import { diskFull } from 'haywire/faults'
import { failComponent, haStop } from 'haywire/ssm'

// We expect the server with free space to take over, no refused account to be reported as saved, and freeing space to
// be the only repair needed.
export default scenario(
  {
    system: 'ssm',
    title: "Active server's database disk full, twice: one server accepts writes again, no data loss",
    needs: ['workload', 'recorder', 'root-shell', 'database-disk'],
    disruption: { failure: 'disk-full' },
    timeout: '8min',
    long: true,
  },
  async t => {
    await failComponent(t.ssm, {
      fault: active => diskFull(active),
      lasts: '60s',
      twiceBy: haStop,
      recoversSlowly: true,
    })
  },
)
