// The usual conditions of a CI job work, or get a message that says what to change.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, test, vi } from 'vitest'
import { unusableFolderAdvice } from '../../../app/cli/unusable-folder.ts'
import { makeRunFolder } from '../../../app/run/folder.ts'
import { holdCluster } from '../../../app/targets/lock.ts'
import { socketFolder } from '../../../harness/host/socket-folder.ts'
import { temporaryFolder } from '../../reports/literal.ts'
import { simulateTime } from '../../until-end.ts'

const run = {
  run: 'one',
  runDir: '',
  target: { name: 'lab', nodes: [{ name: 'a', addresses: {}, root: {} }] },
} as never
const never = new Promise(() => undefined)

afterEach(() => void vi.unstubAllEnvs().restoreAllMocks())

test('only an error of the state folder names XDG_STATE_HOME', async () => {
  vi.stubEnv('XDG_STATE_HOME', '/dev/null')
  expect(await holdCluster(run, {} as never).catch(unusableFolderAdvice)).toBe(
    'Haywire cannot write its state to /dev/null/haywire. Set XDG_STATE_HOME to a folder that you can write.',
  )
  expect(unusableFolderAdvice(new TypeError('a bug'))).toBeUndefined()
})

test.for([
  { when: 'before', stream: () => never },
  { when: 'after', stream: async () => ({ ended: never }) },
])('a node that hangs $when its lock command starts is named', async ({ stream }) => {
  vi.stubEnv('XDG_STATE_HOME', temporaryFolder())
  simulateTime()
  await expect(holdCluster(run, { root: () => ({ stream }) } as never)).rejects.toMatchObject({
    code: 3,
    message:
      'a did not confirm the lock /run/haywire.lock (not within 20 s), so the run did not start. ' +
      'Check that the node responds to commands, and run again.',
  })
})

test.for(['latest', 'latest/notes'])('the file runs/%s is kept', path => {
  const project = temporaryFolder()
  const file = join(project, 'runs', path)
  mkdirSync(join(file, '..'), { recursive: true })
  writeFileSync(file, 'mine')
  vi.spyOn(process, 'cwd').mockReturnValue(project)
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  makeRunFolder({ name: 'lab' })
  expect(readFileSync(file, 'utf8')).toBe('mine')
  expect(write).toHaveBeenCalledWith(
    `${project}/runs/latest does not link to this run: a folder or file has that name. ` +
      'Move it away to get the link back.\n',
  )
})

test('a socket moves to /tmp if its path has too many bytes', () => {
  const fits = `/${'验'.repeat(33)}`
  expect([fits, `${fits}x`].map(folder => socketFolder(folder, { socket: 'socket' }))).toEqual([fits, '/tmp'])
})
