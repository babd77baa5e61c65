// A user's command on a node ends at its timeout with all that it has started.
import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { bounded } from '../../harness/bounded-command.ts'

// A process that survived would keep the pipe open, and then print its line.
const stubborn = `sh -c 'trap "" TERM; sleep 8; echo survived'`

test.for([
  ['exits by itself', 'sh', 'echo "$0 $#"; exit 3', { status: 3, stdout: 'sh 0\n' }],
  ['leaves a process behind in time', 'bash', '{ sleep 0.1; echo later; } &', { status: 0, stdout: 'later\n' }],
  ['ignores SIGTERM', 'bash', 'trap "" TERM; sleep 8; echo survived', { status: 124, stdout: '' }],
  ['has children that do, in any group', 'sh', `${stubborn} & timeout 9 ${stubborn}`, { status: 124, stdout: '' }],
] as const)('a command that %s', ([, shell, command, expected]) => {
  const seconds = expected.status === 124 ? 1 : 60
  expect(spawnSync(shell, ['-c', bounded(command, seconds)], { encoding: 'utf8' })).toMatchObject(expected)
})
