// Freezes a disk from a container of its own. A process that waits for a frozen disk cannot be killed, so a node that
// froze its own disk and then died would hang for good. The holder outlives the node, thaws the disk, and then exits.
import { randomBytes } from 'node:crypto'
import { dockerClient } from '../client.ts'
import { Engine, stallHolderRole, labels } from '../engine.ts'
import { startUntilReady } from '../output.ts'
import { diskHelperConfig, diskProgram, diskPrograms, pythonCommand } from './programs.ts'

/** `inspected` is what `disk.py inspect` has printed in that container. Resolves once the disk is frozen. */
export async function startStallHolder(
  { socket, container }: { socket: string; container: string },
  inspected: string,
): Promise<void> {
  const docker = dockerClient({ socketPath: socket })
  const { Image, Config } = await docker.getContainer(container).inspect()
  const holder = await docker.createContainer({
    name: `haywire-${stallHolderRole}-${randomBytes(4).toString('hex')}`,
    Image,
    Entrypoint: pythonCommand(diskProgram, 'freeze', inspected),
    Labels: { ...Config.Labels, [labels.ours]: stallHolderRole },
    Tty: true,
    StopSignal: 'SIGTERM',
    HostConfig: { ...diskHelperConfig, AutoRemove: true },
  })
  await new Engine(socket).putFiles(holder.id, diskPrograms)
  await startUntilReady(holder, { ready: 'frozen', failure: 'the disk could not be frozen' })
}
