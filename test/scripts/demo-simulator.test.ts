// The demo's simulator needs no program but Node, and leaves nothing behind when its parent goes away.
import { fork, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { connect } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { readTargetText } from '../../app/targets/target-file.ts'
import type { SsmTarget } from '../../harness/systems/ssm/target.ts'
import { serverAt } from '../../harness/systems/ssm/access/server-at.ts'
import type { Started } from '../../scripts/demo/simulator-process.ts'
import { untilEnd } from '../until-end.ts'

test('it serves its VIP with a valid certificate, and is gone after its parent', { timeout: 180_000 }, async () => {
  const { child, started } = await start({ PATH: '/no/programs' })
  if ('error' in started) throw new Error(started.error)
  const file = Buffer.from(JSON.stringify({ name: 'demo', ...started.target }))
  const target = readTargetText(file, 'target.yaml') as SsmTarget
  expect(target.simulator).toBe(true)
  expect(await serverAt(target.vip, target, untilEnd())).toMatchObject({ serves: true })

  child.send('collect garbage')
  child.disconnect()
  await once(child, 'exit')
  expect(existsSync(started.folder)).toBe(false)
  for (const { ssh } of target.nodes)
    await expect(once(connect(ssh?.port ?? 0, ssh?.host), 'connect')).rejects.toThrow('ECONNREFUSED')
})

test('it says why it cannot start', async () => {
  const { started } = await start({ TMPDIR: '/no/folder' })
  expect(started).toEqual({ error: expect.stringContaining("mkdtemp '/no/folder/haywire-simulator-") })
})

async function start(env: NodeJS.ProcessEnv): Promise<{ child: ChildProcess; started: Started }> {
  const execArgv = ['--expose-gc', '--import', 'data:text/javascript,process.on("message", () => gc())']
  const child = fork('scripts/demo/simulator-process.ts', [''], { env, execArgv })
  onTestFinished(() => void child.kill())
  const [started] = (await once(child, 'message')) as [Started]
  return { child, started }
}
