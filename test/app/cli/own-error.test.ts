// An internal error is reported as one, because exit code 1 means that the cluster failed.
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { expect, test } from 'vitest'

const main = join(import.meta.dirname, '../../../app/cli/main.ts')
const run = (before: string) =>
  spawnSync(
    process.execPath,
    ['--import', `data:text/javascript,${encodeURIComponent(before)}`, main, 'parse', 'zstack', 'migrate'],
    {
      input: 'error: Requested operation is not valid\n',
      encoding: 'utf8',
    },
  )

test.each([
  ['thrown by a command', 'process.stdout.write = () => { throw new Error("oops") }'],
  [
    'thrown where nobody waits for it',
    'process.stdout.write = () => { Promise.reject(new Error("oops")); return true }',
  ],
])('an error %s exits 4 and prints its stack', (_, before) => {
  const { status, stderr } = run(before)
  expect(stderr).toMatch(
    /^haywire: internal error\. This is not a failure of the cluster\. Run `haywire heal` to undo any active faults, and please report this:\nError: oops\n {4}at /,
  )
  expect(status).toBe(4)
})
