// A cluster manager may move the full disk to another node: the fill file must neither stay on it nor land below it.
import { mkdtempSync, rmSync } from 'node:fs'
import { describe, expect, onTestFinished, test } from 'vitest'
import type { Shell } from '../../../../harness/access.ts'
import { diskFull, diskFullKind } from '../../../../harness/faults/disk/disk-full.ts'
import { MemoryCluster, memoryTarget } from '../../../memory-cluster.ts'
import { untilEnd } from '../../../until-end.ts'
import { inject, noSandbox, sandbox, type Sandbox } from '../sandbox.ts'

const node = 'primary-node'
const path = '/run/data'

/** Two nodes and one small disk, which is mounted on the first. */
async function sharedDisk(): Promise<{ access: MemoryCluster; nodes: [Sandbox, Sandbox]; mount: string }> {
  const folder = mkdtempSync('/var/tmp/haywire-disk-')
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const nodes: [Sandbox, Sandbox] = [await sandbox(), await sandbox()]
  const mount = `mount -o loop ${folder}/image ${path}`
  // Below the mount point is not the root file system, as on a node with a separate /var. Filling it takes only 4 MiB.
  for (const { sh } of nodes) await sh(`mount -o remount,size=4m /run; mkdir ${path}`)
  await nodes[0].sh(`truncate --size 16M ${folder}/image && mkfs.ext4 -q ${folder}/image && ${mount}`)
  const access = new MemoryCluster({ target: { ...memoryTarget, databaseDisk: { path, user: 'root', largestGiB: 1 } } })
  access.root = (name: string): Shell => nodes[name === node ? 0 : 1].access.root(name)
  return { access, nodes, mount }
}

describe.skipIf(noSandbox)(`a full disk that is unmounted${noSandbox}`, () => {
  test('is healed on the node that has it now', async () => {
    const { access, nodes, mount } = await sharedDisk()
    const lease = await inject(access, diskFullKind, diskFull(node))
    await nodes[0].sh(`umount ${path}`)
    await nodes[1].sh(mount)
    await expect(lease.heal()).rejects.toThrow('it may have ended before it was healed')
    expect(await nodes[1].sh(`ls ${path}`)).toBe('lost+found')
  })

  test('is not mistaken for another disk at its mount point', async () => {
    const { access, nodes } = await sharedDisk()
    const lease = await inject(access, diskFullKind, diskFull(node))
    await nodes[0].sh(`umount ${path}; mount -t tmpfs -o size=1m other ${path}`)
    await expect(lease.heal()).rejects.toThrow('no other node has that disk')
  })

  test('is not filled again under its mount point, and not called healed while no node has it', async () => {
    const { access, nodes } = await sharedDisk()
    const lease = await inject(access, diskFullKind, diskFull(node))
    await nodes[0].sh(`umount ${path}`)
    const { parameters } = lease.fault as ReturnType<typeof diskFull>
    const context = { access, lease: lease.id, deadlineMs: 600_000, signal: untilEnd(), armed: () => undefined }
    await expect(diskFullKind.inject(parameters, node, context)).rejects.toThrow(`${path} is no longer mounted`)
    expect(await nodes[0].sh(`ls ${path}`)).toBe('')
    await expect(lease.heal()).rejects.toThrow(
      `${path} is no longer mounted on ${node}, and no other node has that disk`,
    )
  })
})

test.skipIf(noSandbox).each(['/var', '/var/log', '/tmp'])(`the disk of %s is refused${noSandbox}`, async folder => {
  const { access, nodes } = await sharedDisk()
  await nodes[0].sh(`mount --bind ${path} ${folder}`)
  await expect(inject(access, diskFullKind, diskFull(node))).rejects.toThrow(
    `not injected: ${path} is on the file system of ${folder} of ${node}`,
  )
})
