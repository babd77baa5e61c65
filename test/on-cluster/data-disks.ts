// The contracts of data disks, which are the same for a cluster folder and for a compose project.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { describe, expect, onTestFinished, test } from 'vitest'
import type { Access } from '../../harness/access.ts'
import { damageFile, damageFileKind } from '../../harness/faults/disk/damage-file.ts'
import { diskStall, diskStallKind } from '../../harness/faults/disk/disk-stall.ts'
import { powerOff, powerOffKind } from '../../harness/faults/node/power-off.ts'
import { accessTo } from '../../harness/systems/index.ts'
import type { Target } from '../../harness/target/target.ts'
import { faultContract } from '../harness/faults/contract.ts'
import { inject, output } from '../harness/faults/sandbox.ts'

interface DiskSubject {
  target: Target
  node: string
  /** false if the host has no loop devices */
  hasDisks: boolean
}

const noDisks = 'this kernel gives containers no loop device'

export function diskFaultContracts({ target, node, hasDisks }: DiskSubject): void {
  const file = `${target.dataDirectories?.[0]}/sample`
  for (const { kind, fault, seen } of [
    { kind: diskStallKind, fault: diskStall(node), seen: 'ps -eo stat,comm | grep -q "^D.* touch"' },
    { kind: damageFileKind, fault: damageFile(node, 'sam*'), seen: `! grep -qx abcdef ${file}` },
  ])
    faultContract({
      title: 'on a data disk',
      kind,
      skip: hasDisks ? undefined : noDisks,
      timeoutMs: 180_000,
      ready: async () => void (await output(open(target).root(node), `printf abcdef > ${file}`)),
      async open() {
        const access = accessTo(target)
        return { access, fault, inForce: async () => (await access.root(node).run(seen)).code === 0 }
      },
    })
}

export function powerLossContract({ target, node, hasDisks }: DiskSubject): void {
  const directory = target.dataDirectories?.[0]
  const file = `${directory}/sample`
  describe.skipIf(!hasDisks)(`a node with a data disk${hasDisks ? '' : ` (skipped: ${noDisks})`}`, () => {
    test('loses only what was not synced', async () => {
      const access = open(target)
      await output(access.root(node), `echo synced > ${file} && sync ${file} ${directory} && echo unsynced >> ${file}`)
      await (await inject(access, powerOffKind, powerOff(node))).heal()
      expect(await output(access.root(node), `echo again >> ${file} && cat ${file}`)).toBe('synced\nagain')
    })

    test.skipIf(process.getuid?.() !== 0)('returns although a process has copied the mounts of the host', async () => {
      const access = open(target)
      await output(access.root(node), `echo synced > ${file} && sync ${file} ${directory} && echo unsynced >> ${file}`)
      const copier = spawn('unshare', ['--mount', '--propagation', 'private', 'cat'])
      onTestFinished(() => void copier.stdin.end())
      copier.stdin.write('ready')
      await once(copier.stdout, 'data')
      await (await inject(access, powerOffKind, powerOff(node))).heal()
      expect(await output(access.root(node), `echo again >> ${file} && cat ${file}`)).toBe('synced\nagain')
    })

    test('can lose power while a write waits for that disk', async () => {
      const access = open(target)
      const stall = await inject(access, diskStallKind, diskStall(node))
      await (await inject(access, powerOffKind, powerOff(node))).heal()
      await expect(stall.heal()).rejects.toThrow('it may have ended before it was healed')
      expect(await output(access.root(node), `echo writable > ${file} && cat ${file}`)).toBe('writable')
    })
  })
}

function open(target: Target): Access {
  const access = accessTo(target)
  onTestFinished(() => access.close())
  return access
}
