// The shared volume faults meet the fault contract, on a file-backed file system.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll } from 'vitest'
import type { Shell } from '../../../../../harness/access.ts'
import { sharedVolume, sharedVolumeKind } from '../../../../../harness/systems/zstack/faults/shared-volume.ts'
import { faultContract } from '../../../faults/contract.ts'
import { DiskOfOurOwn } from '../../../faults/disk/disk-of-our-own.ts'
import { MemoryCluster } from '../../../../memory-cluster.ts'

const disk = DiskOfOurOwn.make('ext4')
const transcript = readFileSync(join(import.meta.dirname, '../parse/transcripts/status-conf.txt'), 'utf8')

if (typeof disk !== 'string') afterAll(() => disk.end())

for (const how of ['read-only', 'gone'] as const)
  faultContract({
    title: how,
    kind: sharedVolumeKind,
    ...(typeof disk === 'string' ? { skip: disk } : {}),
    open: async () => {
      const { path, shell } = disk as DiskOfOurOwn
      const console: Shell = {
        ...shell,
        run: async () => ({ code: 0, stdout: transcript.replace('nfs://storage/', path), stderr: '', tookMs: 1 }),
      }
      const access = new (class extends MemoryCluster {
        override console = (): Shell => console
      })({ root: shell })
      return {
        access,
        fault: sharedVolume('primary-node', how),
        inForce: async () => !(await (disk as DiskOfOurOwn).holds(`touch ${path}/file`)),
      }
    },
  })
