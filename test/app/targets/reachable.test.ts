// A run on a real cluster is refused before the first fault where that could not be done, or undone.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { requireReachable } from '../../../app/targets/reachable.ts'
import { startPair } from '../pair.ts'
import { memoryTarget } from '../../memory-cluster.ts'
import { untilEnd } from '../../until-end.ts'

test.each([
  [
    'a power switch that does not answer',
    { status: 'exit 1', off: 'true' },
    /^the power of \S+ cannot be read \(broken\): the power command for \S+ exited with 1: exit 1\nWithout `power`/,
  ],
  [
    'a machine that is gone once it is off',
    { status: 'echo on', off: './virsh destroy vm-1' },
    /^the power of \S+ must not be switched off \(missing\): the machine that `[^`]+` powers off for \S+ is a transient domain/,
  ],
])('%s is told, where it is needed', async (_what, power, says) => {
  vi.stubEnv('HAYWIRE_TEST_PASSWORD', 'right')
  const folder = mkdtempSync(join(tmpdir(), 'haywire-virsh-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(join(folder, 'virsh'), '#!/bin/sh\n[ "$*" = "dominfo vm-1" ] && echo Persistent: no\n', { mode: 0o755 })
  await using pair = await startPair()
  const to = [pair.active.to, pair.standby.to]
  const nodes = memoryTarget.nodes.map(({ root: _, ...node }, index) => ({
    ...node,
    ssh: { ...node.ssh, ...to[index], user: 'admin' },
  }))
  const target = { ...memoryTarget, nodes, power: { driver: 'commands', on: 'true', folder, ...power } }
  await expect(requireReachable(target, { power: false, signal: untilEnd() })).resolves.toEqual(target)
  await expect(requireReachable(target, { power: true, signal: untilEnd() })).rejects.toMatchObject({
    code: 3,
    message: expect.stringMatching(says),
  })
})
