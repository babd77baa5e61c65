// A check that an earlier release has saved still answers the commands that it ran on a node.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { readSavedCheck } from '../../../../app/targets/saved-check/format.ts'
import { bounded } from '../../../../harness/bounded-command.ts'
import { temporaryFolder } from '../../../reports/literal.ts'

const of110 = `(set -- sh -c 'ha status'
command -v timeout >/dev/null || exec "$@"
$(command -v setsid) timeout 20 "$([ -x /bin/sh ] && echo /bin/sh || echo sh)" -c '"$@"; exit' sh "$@" &
wait $!; code=$?
case $code in 124 | 143)
  if pkill -s $! || kill -s TERM -- -$!; then sleep 1; kill -s KILL -- -$!; pkill -KILL -s $!; fi 2>/dev/null
esac
exit $code) </dev/null`

test("a command in the timeout of 1.1.0 is read in today's", () => {
  const saved = JSON.parse(readFileSync(join(import.meta.dirname, '../../../saved-checks/ssm-simulator.json'), 'utf8'))
  const [path, current] = [join(temporaryFolder(), 'check.json'), bounded('ha status', 20)]
  writeFileSync(path, JSON.stringify({ ...saved, exchanges: [of110, current].map(ask => ({ at: 'n1', ask })) }))
  expect(readSavedCheck(path).exchanges.map(({ ask }) => ask)).toEqual([current, current])
})
