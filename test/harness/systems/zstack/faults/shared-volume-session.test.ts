// Haywire may run on the file server itself, so a hung volume must not block its SSH session.
import { expect, test } from 'vitest'
import { sharedVolumeKind } from '../../../../../harness/systems/zstack/faults/shared-volume.ts'
import { noSandbox, sandbox } from '../../../faults/sandbox.ts'
import { MemoryCluster } from '../../../../memory-cluster.ts'
import { untilEnd } from '../../../../until-end.ts'

test.skipIf(noSandbox)(`the server of a hanging volume still reaches SSH, and nothing else${noSandbox}`, async () => {
  const machine = await sandbox()
  const root = machine.access.root('nfs-1')
  const login = "export SSH_CONNECTION='127.0.0.1 50000 127.0.0.1 22'"
  const access = new MemoryCluster({ root: { ...root, run: command => root.run(`${login}\n${command}`) } })
  const context = { access, lease: 'a1b2', deadlineMs: 600_000, signal: untilEnd(), armed: () => undefined }
  const found = { folder: '/run/images', mounts: 0, servers: ['127.0.0.2'] }
  await sharedVolumeKind.inject({ how: 'hangs', found }, 'nfs-1', context)
  // Nothing listens, so a port that can be reached refuses the connection.
  const knock = (port: number): Promise<string> =>
    machine.sh(`python3 -c "
import socket
try: socket.create_connection(('127.0.0.1', ${port}), 1, ('127.0.0.2', 0))
except OSError as error: print(error)"`)
  expect([await knock(22), await knock(2049)]).toEqual(['[Errno 111] Connection refused', 'timed out'])
})
