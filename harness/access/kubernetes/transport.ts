// The Kubernetes driver of `Transport`. It goes through the API server, so a partition of the pod does not affect it.
import { AccessError } from '../../access.ts'
import { lackOfRoom } from '../../kubernetes/sidecar-room.ts'
import { sessionWords, toolsFolder, wantsTools, type SidecarRole } from '../../kubernetes/sidecar-spec.ts'
import { ensureSidecar } from '../../kubernetes/sidecar.ts'
import { uploadLimitMs, uploadTools } from '../../kubernetes/tools.ts'
import { kubernetesOf, type PodTarget, type PodTools } from '../../target/target.ts'
import { textOf } from '../../text/error-text.ts'
import { SessionTransport, type Link } from '../session-transport.ts'
import type { Transport } from '../transport.ts'
import { execSession } from './exec-session.ts'
import { followPod } from './follow-pod.ts'
import { PlainExecTransport } from './plain-exec.ts'

/** Runs commands in a sidecar of the member's current pod, or in its own container if it can have no sidecar. */
export function podTransport(target: PodTarget, node: string, role: SidecarRole = 'member'): Transport {
  const { lacks, tools } = kubernetesOf(target)
  if (lacks?.sidecar !== undefined) return new PlainExecTransport(target, node)
  return sidecarTransport(target, node, role, async () => {
    if (!tools) throw new Error("its image no longer has Haywire's tools")
    return tools
  })
}

/** Calls `tools` only if the sidecar's image lacks them. */
export function sidecarTransport(
  target: PodTarget,
  node: string,
  role: SidecarRole,
  tools: () => Promise<PodTools>,
): Transport {
  const access = kubernetesOf(target)
  // The member itself may be well, so it is not `unreachable`.
  const withoutSidecar = (cause: unknown): never => {
    throw new AccessError('broken', `${node} has no sidecar: ${textOf(cause)}`, { cause })
  }
  const connect = async (link: Link): Promise<NodeJS.WritableStream> => {
    const pod = await followPod(target, node, role, link)
    const place = {
      pod: pod.name,
      container: await ensureSidecar(target, pod, role, link.signal).catch(withoutSidecar),
    }
    const upload = async (): Promise<void> => {
      const lack = lackOfRoom(pod.object, { uploads: true })
      if (lack) throw new Error(lack)
      await uploadTools(access, await tools(), { ...place, folder: toolsFolder }, link.signal)
    }
    let uploading: Promise<unknown> | undefined
    return execSession(access, place, sessionWords, {
      ...link,
      receive(line) {
        if (line === wantsTools)
          uploading ??= upload()
            .catch(withoutSidecar)
            .then(
              () => (uploading = undefined),
              (error: unknown) => link.end(error),
            )
        return link.receive(line)
      },
    })
  }
  return new SessionTransport(`root@${node}`, connect, uploadLimitMs)
}
