// The undo that a node runs by itself, on a node without systemd; test/on-cluster/systemd.contract.ts has the others.
import { describe, expect, test } from 'vitest'
import { arm, disarm, whetherArmed } from '../../../harness/faults/armed-undo.ts'
import { pauseProcess, pauseProcessKind } from '../../../harness/faults/process/pause-process.ts'
import { inject, noSandbox, sandbox } from './sandbox.ts'

const lease = 'a1b2c3d4'

describe.skipIf(noSandbox)(`the node's own undo${noSandbox}`, () => {
  test('runs early if nobody confirms that the node is still reachable', async () => {
    const { sh } = await sandbox()
    await sh(arm({ lease, undo: ': > /run/undone', afterMs: 600_000, confirmWithinMs: 500 }))
    await expect.poll(() => sh(whetherArmed(lease)), { timeout: 30_000 }).toBe('')
    expect(await sh('ls /run')).toMatch(/^undone$/m)
  })

  test('is confirmed by a fault that leaves the session alone', async () => {
    const { access, sh, start } = await sandbox()
    await start('database')
    await using paused = await inject(access, pauseProcessKind, pauseProcess('primary-node', 'database'))
    expect((await sh(`ls /run/haywire-${paused.id}.* | sed 's/.*[.]//'`)).split('\n')).toEqual([
      'pid',
      'pids',
      'undo',
      'wait',
    ])
  })

  test('is kept and tried again if it fails', async () => {
    const { sh } = await sandbox()
    const failsOnce = 'if [ -e /run/tried ]; then : > /run/undone; else : > /run/tried; false; fi'
    await sh(arm({ lease, undo: failsOnce, afterMs: 500 }))
    await expect.poll(() => sh('ls /run'), { timeout: 30_000 }).toMatch(/^undone$/m)
  })

  test('is not called armed if its timer could not start', async () => {
    const { sh, remove } = await sandbox()
    await remove('setsid')
    await expect(sh(arm({ lease, undo: ':', afterMs: 600_000 }))).rejects.toThrow(
      /exited 1: the undo timer did not start; it needs systemd-run or setsid/,
    )
  })

  test('leaves no process and no file when it is disarmed', async () => {
    const { sh } = await sandbox()
    await sh(arm({ lease, undo: ':', afterMs: 600_000 }))
    await sh(disarm(lease))
    const left = `ls /run | grep haywire; grep -ls 'haywire[-]\\|^sleep' /proc/[0-9]*/cmdline; :`
    await expect.poll(() => sh(left), { timeout: 30_000 }).toBe('')
  })
})
