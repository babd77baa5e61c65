// What proves that a disk is full: a write that fails, whatever the file system calls free.
import { expect, test } from 'vitest'
import { diskFullKind } from '../../../../harness/faults/disk/disk-full.ts'
import { MemoryCluster } from '../../../memory-cluster.ts'
import { untilEnd } from '../../../until-end.ts'

const found = { path: '/data/pg', user: 'postgres', mountPoint: '/data', type: 'xfs', sizeGiB: 0.25 }

test('XFS keeps blocks back that it calls free; the failed write is enough', async () => {
  const access = new MemoryCluster({
    root: {
      run: async command => ({
        code: 0,
        stdout: command.includes('runuser')
          ? "dd: failed to open '/data/pg/haywire-a1b2.probe': No space left on device\n"
          : '20480 239603712\n',
        stderr: '',
        tookMs: 1,
      }),
      stream: () => Promise.reject(new Error('no streams')),
    },
  })
  const context = {
    access,
    lease: 'a1b2',
    deadlineMs: 1000,
    signal: untilEnd(),
    armed: () => undefined,
  }
  expect(await diskFullKind.prove({ found }, 'primary-node', context)).toEqual({
    proven: true,
    evidence:
      'test write by postgres to /data of primary-node: no space; 20480 bytes of 256 MiB are reported free, the fill file takes 229 MiB',
  })
})
