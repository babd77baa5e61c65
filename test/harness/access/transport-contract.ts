// The tests that every driver of `Transport` passes.
import { expect, test } from 'vitest'
import { AccessError } from '../../../harness/access.ts'
import { plainShell, rootShell } from '../../../harness/access/shell.ts'
import type { Transport } from '../../../harness/access/transport.ts'
import { untilEnd } from '../../until-end.ts'

export interface TestMachine extends AsyncDisposable {
  /** logs in on the machine */
  transport: Transport
  /** Breaks the connection from the machine's side. */
  hangUp(): void
}

export function transportContract(open: () => Promise<TestMachine>): void {
  test('commands have their own output, exit code and end', async () => {
    await using machine = await open()
    const shell = rootShell(machine.transport)
    const results = []
    for (const command of [
      'echo out; echo err >&2; exit 3',
      'printf "no newline"',
      'cd /; false',
      `echo "it's \\$HOME" '; exit 9'`,
      'if true; then',
      'pwd >/dev/null; cat',
    ]) {
      const { code, stdout, stderr } = await shell.run(command)
      results.push({ code, stdout, stderr: stderr.replace(/.*[Ss]yntax error.*\n/, 'a syntax error\n') })
    }
    expect(results).toEqual([
      { code: 3, stdout: 'out\n', stderr: 'err\n' },
      { code: 0, stdout: 'no newline', stderr: '' },
      { code: 1, stdout: '', stderr: '' },
      { code: 0, stdout: `it's $HOME ; exit 9\n`, stderr: '' },
      { code: 2, stdout: '', stderr: 'a syntax error\n' },
      { code: 0, stdout: '', stderr: '' },
    ])
  })

  test("a user's command gets its variables as they are, on no command line, and not Haywire's locale", async () => {
    await using machine = await open()
    const userEnv = { GIVEN: ` it's "$(planted)" \\n é\n\n` }
    const command = `printf '%s|%s|' "$GIVEN" "$LC_ALL"; cat; grep -c 'pl[a]nted' /proc/$$/cmdline`
    const root = rootShell(machine.transport)
    for (const shell of [root, plainShell(machine.transport)]) {
      expect((await shell.run(command, { userEnv })).stdout).toBe(`${userEnv.GIVEN}||0\n`)
      expect((await shell.run(command, { userEnv, stdin: 'input' })).stdout).toBe(`${userEnv.GIVEN}||input0\n`)
    }
    expect((await root.run(command)).stdout).toBe('|C|0\n')
  })

  test('commands at the same time do not wait for each other', async () => {
    await using machine = await open()
    const shell = rootShell(machine.transport)
    const stop = new AbortController()
    const ended: string[] = []
    const slow = shell
      .run('sleep 60', { signal: stop.signal })
      .catch(() => undefined)
      .then(() => ended.push('slow'))
    expect((await shell.run('echo quick')).stdout).toBe('quick\n')
    ended.push('quick')
    stop.abort()
    await slow
    expect(ended).toEqual(['quick', 'slow'])
  })

  test('stdin arrives completely', async () => {
    await using machine = await open()
    const text = 'line\n'.repeat(20_000)
    expect((await rootShell(machine.transport).run('wc -c', { stdin: text })).stdout.trim()).toBe(String(text.length))
  })

  test('a command that hangs is given up, and the next one is not answered by it', async () => {
    await using machine = await open()
    const shell = rootShell(machine.transport)
    await shell.run('true')
    expect(await failure(shell.run('sleep 5; echo late', { timeoutMs: 100 }))).toEqual({
      kind: 'timeout',
      message: `${machine.transport.name}: "sleep 5; echo late" did not finish within 100 ms`,
    })
    expect((await shell.run('echo next')).stdout).toBe('next\n')
  })

  test('an aborted command rejects with the reason it was given', async () => {
    await using machine = await open()
    const stop = new AbortController()
    const running = rootShell(machine.transport).run('sleep 60', { signal: stop.signal })
    setTimeout(() => stop.abort(new Error('the test has ended')), 50)
    await expect(running).rejects.toThrow('the test has ended')
  })

  test('a broken connection fails the running command, and the next command reconnects', async () => {
    await using machine = await open()
    const shell = rootShell(machine.transport)
    await shell.run('true')
    const running = failure(shell.run('sleep 60'))
    setTimeout(() => machine.hangUp(), 50)
    expect(await running).toEqual({
      kind: 'broken',
      message: `${machine.transport.name}: the connection broke while "sleep 60" was running`,
    })
    expect((await shell.run('echo back')).stdout).toBe('back\n')
  })

  test('a long-running command streams its lines, takes input, and reports its exit', async () => {
    await using machine = await open()
    const shell = plainShell(machine.transport)
    const lines: string[] = []
    const first = Promise.withResolvers<void>()
    const handle = await shell.stream('while read -r line; do echo "got $line"; [ "$line" = end ] && exit 4; done', {
      signal: untilEnd(),
      onLine(line) {
        lines.push(line)
        first.resolve()
      },
    })
    handle.write('a\n')
    await first.promise
    handle.write('b\r\nend\n')
    expect(await handle.ended).toEqual({ code: 4 })
    expect(lines).toEqual(['got a', 'got b', 'got end'])
  })
}

/** The `AccessError` that `work` rejects with. */
export async function failure(work: Promise<unknown>): Promise<{ kind: string; message: string }> {
  const error = await work.then(
    () => {
      throw new Error('it worked')
    },
    (error: unknown) => error,
  )
  if (!(error instanceof AccessError)) throw error
  return { kind: error.kind, message: error.message.replaceAll(/127\.0\.0\.1:\d+/g, 'HOST') }
}
