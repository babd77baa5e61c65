// A command that stays running acknowledges only what it says is done, and ends with its timeout.
import { existsSync, mkdtempDisposableSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import type { CommandExit } from '../../../../harness/host/commands.ts'
import { CommandWriter } from '../../../../harness/systems/generic/records.ts'
import { RepeatedClient } from '../../../../harness/systems/generic/repeated-client.ts'
import { untilEnd } from '../../../until-end.ts'

/** Each request is a line of shell. */
const evaluating = 'while eval "$LINE" || exit; do echo "$HAYWIRE_DONE"; read -r LINE || exit 0; done'

function clientOf(command = evaluating): (line: string, limitMs?: number) => Promise<CommandExit> {
  const client = new RepeatedClient({ onThisHost: { folder: tmpdir() } }, command)
  onTestFinished(() => client.close())
  return (line, limitMs = 20_000) => client.run({ env: { LINE: line }, line, limitMs })
}

test('one process serves the requests until one fails', async () => {
  const ask = clientOf()
  expect(await ask('count=1; printf a')).toEqual({ code: 0, stdout: 'a', printed: 'a' })
  expect((await ask('echo $count')).stdout).toBe('1\n')
  expect(await ask('echo b; echo READONLY >&2; sleep 60 & (exit 3)')).toEqual({
    code: 3,
    stdout: 'b\n',
    printed: 'b\n\nREADONLY',
  })
  expect((await ask('echo "[$count]"')).stdout).toBe('[]\n')
})

test('a command that does not name the variable gets no input', async () => {
  expect(await clientOf('cat; echo "$LINE"')('a')).toEqual({ code: 0, stdout: 'a\n', printed: 'a' })
})

test('exit code 0 acknowledges only the first request', async () => {
  const ask = clientOf()
  expect((await ask('exit 0')).code).toBe(0)
  await ask(':')
  expect(await ask('exit 0')).toMatchObject({ code: null, cutShort: expect.stringContaining('exited 0 without') })
})

test('a second acknowledgement does not count for the next request', async () => {
  const ask = clientOf()
  expect((await ask('printf "%s\\n" "$HAYWIRE_DONE" "$HAYWIRE_DONE"')).code).toBe(0)
  expect((await ask('exit 3')).code).toBe(3)
})

test('a request that hangs delays no other, and is killed with children that ignore SIGTERM', async () => {
  const ask = clientOf()
  const child = (await ask(`trap '' TERM; sleep 60 & echo $!`)).stdout.trim()
  const hanging = ask('wait', 1500)
  expect((await ask(':')).code).toBe(0)
  expect(await hanging).toMatchObject({ code: null, cutShort: 'timeout' })
  await expect.poll(() => existsSync(`/proc/${child}/cwd`)).toBe(false)
})

test('a new memo replaces the processes that do not have it', async () => {
  const ask = clientOf()
  expect((await ask('echo HAYWIRE_MEMO=b')).stdout).toBe('')
  expect((await ask('count=1; echo "$HAYWIRE_MEMO"; echo HAYWIRE_MEMO=b')).stdout).toBe('b\n')
  expect((await ask('echo $count')).stdout).toBe('1\n')
})

test('at most two stay after many requests at once', async () => {
  const ask = clientOf()
  const pids = async (): Promise<string[]> =>
    (await Promise.all(Array.from({ length: 6 }, () => ask('echo $$')))).map(({ stdout }) => stdout)
  const first = await pids()
  expect(new Set(first).size).toBe(6)
  expect((await pids()).filter(pid => first.includes(pid))).toHaveLength(2)
})

test('a write that ignores the names of its later requests is found before the first fault', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'haywire-test-'))
  const write = 'while touch "$HAYWIRE_NAME"; echo "$HAYWIRE_DONE"; read -r line; do :; done'
  const writer = new CommandWriter({ onThisHost: { folder: folder.path, write, read: 'ls' } })
  onTestFinished(() => writer.close())
  expect(await writer.unlistedTrialWrites('hw-', untilEnd())).toContain('hw-next-try-1')
})

test('a write that does not flush is refused before the first fault, but one that never works is left to the checks', async () => {
  const timedOut = { code: null, stdout: '', printed: '', cutShort: 'timeout' }
  using _ = vi.spyOn(RepeatedClient.prototype, 'run').mockResolvedValue(timedOut)
  const trial = write => {
    const writer = new CommandWriter({ onThisHost: { folder: tmpdir(), write } })
    onTestFinished(() => writer.close())
    return writer.unlistedTrialWrites('hw-', untilEnd())
  }
  await expect(trial('set -u; said=$(echo "$HAYWIRE_DONE"; cat); echo "$said"')).rejects.toThrow('Flush its output')
  expect(await trial('false "$HAYWIRE_DONE"')).toEqual([])
})

test('endless output ends it', async () => {
  expect((await clientOf()('yes')).cutShort).toBe('it printed more than 64 KiB')
})
