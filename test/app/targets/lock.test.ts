import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { dropDeadHold, endHolders, holdCluster } from '../../../app/targets/lock.ts'
import { identityOf } from '../../../harness/host/process-identity.ts'
import type { TargetNode } from '../../../harness/target/target.ts'
import { stateHome } from '../../doomed.ts'
import { MemoryCluster, memoryTarget } from '../../memory-cluster.ts'
import { localShell } from '../../local-shell.ts'
import { temporaryFolder } from '../../reports/literal.ts'

test.each([
  [
    'a run that was killed goes with its twin',
    { pid: process.pid, startTime: 'of another process with this number' },
    false,
  ],
  ['a run that lives stays', { pid: process.pid, startTime: identityOf(process.pid)?.startTime ?? '' }, true],
])('the hold of %s', (_, holder, stays) => {
  const state = mkdtempSync(join(tmpdir(), 'haywire-'))
  onTestFinished(() => {
    vi.unstubAllEnvs()
    rmSync(state, { recursive: true })
  })
  vi.stubEnv('XDG_STATE_HOME', state)
  const path = join(state, 'haywire', 'locks', 'ssm-1.json')
  mkdirSync(join(state, 'haywire', 'locks'), { recursive: true })
  writeFileSync(
    path,
    JSON.stringify({
      run: 'killed',
      runDir: '/runs/killed',
      user: 'somebody',
      since: '2026-11-21T00:00:00Z',
      ...holder,
    }),
  )
  dropDeadHold('ssm-1')
  expect(existsSync(path)).toBe(stays)
})

test('a lock on a node is taken from a run whose sessions have outlived it', async () => {
  const lock = join(temporaryFolder(), 'haywire.lock')
  const holder = spawn('flock', [lock, 'sh', '-c', `echo held; cat > /dev/null; rm -f ${lock}`])
  await once(holder.stdout, 'data')
  const ended = once(holder, 'exit')
  expect(await localShell.run(endHolders(lock))).toMatchObject({ code: 0, stderr: '' })
  expect(await ended).toEqual([null, 'SIGKILL'])
  expect(existsSync(lock)).toBe(true)
})

function hold(name: string, host: string, port: number, epoch?: number): Promise<AsyncDisposable> {
  const ssh = { host, port, user: 'admin' }
  const node: TargetNode = { name: 'a', addresses: { public: host }, ssh, console: { prompt: '>' } }
  const target = { ...memoryTarget, name, twin: false, nodes: [node] }
  return holdCluster({ target, run: `on-${name}`, runDir: '/runs', epoch }, new MemoryCluster())
}

test('a node is locked whatever its target and its host are called, until its run ends', async () => {
  stateHome(temporaryFolder())
  const first = await hold('lab', '127.0.0.1', 2201, 1)
  await expect(hold('copy', 'localhost', 2201, 2)).rejects.toThrow(
    'the cluster copy shares a node with lab, which is locked by another run: on-lab',
  )
  await using _other = await hold('other', '127.0.0.1', 2202)
  await first[Symbol.asyncDispose]()
  await using _copy = await hold('copy', 'localhost', 2201)
})
