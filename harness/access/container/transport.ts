// The container driver of `Transport`: all commands run in the node's sidecar, over one `docker exec` of
// session.py. It uses no network, so a partition does not affect it.
import { createInterface } from 'node:readline'
import { PassThrough, type Duplex } from 'node:stream'
import type { ContainerAccess } from '../../target/target.ts'
import { messageOf } from '../../text/error-text.ts'
import { SessionTransport, type Link } from '../session-transport.ts'
import { dockerAt, ignoring } from '../../engine/attached/docker.ts'
import { sidecarOf } from '../../engine/attached/sidecar.ts'

const stopped = 'its sidecar has stopped'

export class ContainerTransport extends SessionTransport {
  constructor(name: string, node: ContainerAccess) {
    super(`root@${name}`, link => connect(node, link))
  }
}

async function connect(node: ContainerAccess, link: Link): Promise<Duplex> {
  const docker = dockerAt(node.socket)
  const { State } = await docker.getContainer(node.id).inspect()
  if (State.Status !== 'running') throw new Error(`its container is ${State.Status}`)
  const sidecar = sidecarOf(node)
  await sidecar.start().catch(ignoring(304))
  // Docker may leave the stream of an exec open if its container dies.
  sidecar.wait({ abortSignal: link.signal }).then(
    () => link.end(stopped),
    (error: unknown) => link.end(messageOf(error)),
  )
  const attached = { AttachStdin: true, AttachStdout: true, AttachStderr: true }
  const call = await sidecar.exec({ Cmd: ['python3', '-IS', '/usr/lib/haywire/session.py'], ...attached })
  const stream = await call.start({ hijack: true, stdin: true })
  if (link.signal.aborted) return stream.destroy()
  link.signal.addEventListener('abort', () => stream.destroy())
  const output = new PassThrough()
  docker.modem.demuxStream(stream, output, output)
  let printed = stopped
  createInterface(output)
    .on('line', line => {
      if (!link.receive(line)) printed = line
    })
    .once('close', () => link.end(printed))
  for (const event of ['end', 'close', 'error']) stream.on(event, () => output.end())
  return stream
}
