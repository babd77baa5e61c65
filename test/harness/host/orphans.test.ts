// After `kill -9` of Haywire, its commands on the test host still end, and a heal can wait for that.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { untilOrphansEnd } from '../../../harness/host/orphans.ts'
import { identityOf } from '../../../harness/host/process-identity.ts'
import { temporaryFolder } from '../../reports/literal.ts'

const harness = join(import.meta.dirname, '../../../harness')
const patiently = { timeout: 20_000 }
const child = name => `trap '' TERM; sleep 60 >/dev/null 2>&1 & echo $! >${name}.new; mv ${name}.new ${name}`

/** Runs the program until it has made a file for each name, and kills it. */
async function killed(program, names) {
  const folder = temporaryFolder()
  const script = `import { runHere } from ${JSON.stringify(join(harness, 'host/commands.ts'))}
    import { runProgram } from ${JSON.stringify(join(harness, 'access/power/program.ts'))}
    const run = (command, isAction, limitMs = 60_000) =>
      runHere(command, { env: {}, folder: '.', limitMs, isClient: true, isAction })
    process.on('SIGUSR2', () => process.kill(process.pid, 'SIGKILL'))
    ${program}`
  const haywire = spawn(process.execPath, ['--input-type=module', '-e', script], { cwd: folder, stdio: 'ignore' })
  await expect.poll(() => names.every(name => existsSync(join(folder, name))), patiently).toBe(true)
  const pids = names.map(name => Number(readFileSync(join(folder, name), 'utf8')))
  const running = () => pids.filter(pid => existsSync(`/proc/${pid}/cwd`))
  onTestFinished(() => running().forEach(pid => process.kill(pid, 'SIGKILL')))
  const dead = identityOf(haywire.pid)
  // A command can make its file before the watcher is told of it. The handler runs only after that.
  haywire.kill('SIGUSR2')
  await once(haywire, 'exit')
  return { folder, pids, running, dead }
}

test('a hanging client dies with Haywire, but neither an action nor the daemon of a finished one does', async () => {
  const { pids, running } = await killed(
    `await run("${child('helper')}", true)
    await Promise.all([run("${child('client')}; wait"), run("${child('action')}; wait", true)])`,
    ['helper', 'client', 'action'],
  )
  await expect.poll(running, patiently).toEqual([pids[0], pids[2]])
})

const slow = `${child('started')}; until [ -e go ]; do sleep 0.05; done; sleep 0.5; touch done`

test.each([
  ['an action', `run("${slow}", true)`],
  ['a power command', `runProgram(['sh', '-c', "${slow}"], { env: {}, signal: new AbortController().signal })`],
])('a heal waits for %s, and what that has started stays', async (_, call) => {
  const { folder, pids, running, dead } = await killed(`await ${call}`, ['started'])
  writeFileSync(join(folder, 'go'), '')
  await untilOrphansEnd(dead)
  expect(existsSync(join(folder, 'done'))).toBe(true)
  expect(running()).toEqual(pids)
})

test('an action that hangs is killed at its timeout', async () => {
  const { running, dead } = await killed(`await run("${child('action')}; wait", true, 2000)`, ['action'])
  await untilOrphansEnd(dead)
  await expect.poll(running, patiently).toEqual([])
})
