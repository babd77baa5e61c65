// A user's command on a node ends, at its timeout at the latest, with all that it has started.
import { spawnSync } from 'node:child_process'
import { symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { bounded } from '../../harness/bounded-command.ts'
import { runHere } from '../../harness/host/commands.ts'
import { temporaryFolder } from '../reports/literal.ts'

// A process that survived would keep the pipe open, and then print its line.
const stubborn = `sh -c 'trap "" TERM; sleep 8; echo survived'`

test.for([
  ['exits by itself', 'sh', 'echo "$0 $#"; exit 3', { status: 3, stdout: 'sh 0\n' }],
  ['leaves a process behind in time', 'bash', `${stubborn} &`, { status: 0, stdout: '' }],
  [
    'leaves one in its own session',
    'sh',
    `setsid -f sh -c 'sleep 0.2; echo later'; sleep 0.1`,
    { status: 0, stdout: 'later\n' },
  ],
  ['ignores SIGTERM', 'bash', 'trap "" TERM; sleep 8; echo survived', { status: 124, stdout: '' }],
  ['has children that do, in any group', 'sh', `${stubborn} & timeout 9 ${stubborn}`, { status: 124, stdout: '' }],
] as const)('a command that %s', ([, shell, command, expected]) => {
  const seconds = expected.status === 124 ? 1 : 60
  expect(spawnSync(shell, ['-c', bounded(command, seconds)], { encoding: 'utf8' })).toMatchObject(expected)
})

test('with only BusyBox and no pkill, one that ignores SIGTERM ends too', () => {
  const PATH = temporaryFolder()
  const busybox = spawnSync('sh', ['-c', 'command -v busybox'], { encoding: 'utf8' }).stdout.trim()
  for (const name of ['sh', 'setsid', 'timeout', 'sleep']) symlinkSync(busybox, join(PATH, name))
  const script = `pkill() { false; }; ${bounded(stubborn, 1)}`
  expect(spawnSync('sh', ['-c', script], { encoding: 'utf8', env: { PATH } }).stdout).toBe('')
})

test.for([
  ['a check', false, ''],
  ['an action', true, 'later\n'],
] as const)('what %s on the test host leaves behind', async ([, isAction, stdout]) => {
  const options = { env: {}, folder: '/', limitMs: 20_000, isClient: true, isAction }
  expect(await runHere('{ sleep 0.5; echo later; } &', options)).toMatchObject({ code: 0, stdout })
})
