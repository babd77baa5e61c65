// The active server's database disk fills up, is freed, and fills up again. Reads come from memory, so the server looks
// healthy although it cannot write.
import { diskFull } from 'haywire/faults'
import { componentFailure, convergenceOfTheFailed, diskIsFull, diskRefuses, haStop } from 'haywire/ssm'

// We expect the server with free space to take over, no refused account to be reported as saved, and freeing space to
// be the only repair needed.
export default componentFailure('ssm/disk-full', {
  title: "Active server's database disk full, twice: one server accepts writes again, no data loss",
  fault: active => diskFull(active),
  lasts: '60s',
  outage: diskRefuses,
  refuses: true,
  needs: ['database-disk'],
  converges: convergenceOfTheFailed,
  twiceBy: haStop,
  expectedLines: diskIsFull,
})
