// A client command that hangs must not stay on the test host after `kill -9` of Haywire.
import { spawn } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { temporaryFolder } from '../../reports/literal.ts'

const commands = join(import.meta.dirname, '../../../harness/host/commands.ts')
const patiently = { timeout: 20_000 }

test('a hanging client dies with Haywire, but an action and the helper of a finished client do not', async () => {
  const folder = temporaryFolder()
  const child = name => `trap '' TERM; sleep 60 >/dev/null 2>&1 & echo $! >${name}.new; mv ${name}.new ${name}`
  const program = `import { runHere } from ${JSON.stringify(commands)}
    const run = (command, isAction) =>
      runHere(command, { env: {}, folder: '.', limitMs: 60_000, isClient: true, isAction })
    await run("${child('helper')}")
    await Promise.all([run("${child('client')}; wait"), run("${child('action')}; wait", true)])`
  const haywire = spawn(process.execPath, ['--input-type=module', '-e', program], { cwd: folder, stdio: 'ignore' })
  const names = ['helper', 'client', 'action']
  await expect.poll(() => names.every(name => existsSync(join(folder, name))), patiently).toBe(true)
  const pids = names.map(name => Number(readFileSync(join(folder, name), 'utf8')))
  const running = () => pids.filter(pid => existsSync(`/proc/${pid}/cwd`))
  onTestFinished(() => running().forEach(pid => process.kill(pid, 'SIGKILL')))

  haywire.kill('SIGKILL')
  await expect.poll(running, patiently).toEqual([pids[0], pids[2]])
})
