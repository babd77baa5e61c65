import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { processesOf, signalAll } from '../../../../harness/faults/process/processes.ts'
import { identityOf } from '../../../../harness/host/process-identity.ts'
import { localShell } from '../../../local-shell.ts'

test('a process has no time to tidy up after another one of the same service was killed', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-test-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const tidied = join(folder, 'tidied')
  const first = spawn('sleep', ['600'], { stdio: ['ignore', 'pipe', 'ignore'] })
  // It notices the end of the first one as the end of its input.
  const second = spawn('sh', ['-c', `echo ready; read -r _; : > ${tidied}`], {
    stdio: [first.stdout, 'pipe', 'ignore'],
  })
  await once(second.stdout ?? second, 'data')
  const processes = [first, second].flatMap(({ pid = 0 }) => identityOf(pid) ?? [])
  expect(processes).toHaveLength(2)
  const ended = Promise.all([first, second].map(process => once(process, 'exit')))
  expect(await localShell.run(signalAll('KILL', processes))).toMatchObject({ code: 0 })
  expect(await ended).toEqual([
    [null, 'SIGKILL'],
    [null, 'SIGKILL'],
  ])
  expect(existsSync(tidied)).toBe(false)
  // They are gone, and it is no failure to signal them again.
  expect(await localShell.run(signalAll('KILL', processes))).toMatchObject({ code: 0 })
})

test('a child has no time to clean up if the killing shell is slow and a supervisor resumes it', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-test-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const cleaned = join(folder, 'cleaned')
  const worker = `trap ": > ${cleaned}; exit" TERM; echo $$; while :; do sleep 0.05; done`
  const parent = spawn('sh', ['-c', `sh -c '${worker}' & wait`], { stdio: ['ignore', 'pipe', 'ignore'] })
  const child = Number((await once(parent.stdout, 'data'))[0])
  const closed = once(parent, 'close')
  // As systemd does when the main process of a unit has died.
  const supervised = once(parent, 'exit').then(() => localShell.run(`kill -TERM ${child}; kill -CONT ${child}`))
  const slowKill = 'kill() { signal=$1; shift; for pid; do command kill $signal $pid; sleep 0.3; done; }'

  const processes = [parent.pid, child].map(pid => identityOf(pid))
  expect(await localShell.run(`${slowKill}\n${signalAll('KILL', processes)}`)).toMatchObject({ code: 0 })

  await Promise.all([closed, supervised])
  expect(existsSync(cleaned)).toBe(false)
})

test('an argument selects processes by whole words', async () => {
  const name = `a.(${process.pid})-1`
  const started = [name, `--name=${name},x`, `${name}0`, `${name}-backup`, `old-${name}`, name.replace('.', 'x')].map(
    argument => spawn('sh', ['-c', 'read -r _', argument]),
  )
  onTestFinished(() => started.forEach(child => child.kill()))
  const context = {
    access: { root: () => ({ ...localShell, run: (stdin: string) => localShell.run('sh', { stdin }) }) },
  }
  const found = await processesOf({ names: ['sh'], argument: name }, 'node', context as never)
  expect(new Set(found.map(({ pid }) => pid))).toEqual(new Set(started.slice(0, 2).map(({ pid }) => pid)))
})
