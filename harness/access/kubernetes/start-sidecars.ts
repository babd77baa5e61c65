// Starts the first sidecar of each member, or finds out why commands must run without one.
import { membersOf } from '../../kubernetes/members.ts'
import { lackOfRoom } from '../../kubernetes/sidecar-room.ts'
import { dismissSidecars } from '../../kubernetes/sidecar.ts'
import { ensureTools, type Tools } from '../../kubernetes/tools.ts'
import { kubernetesOf } from '../../target/target.ts'
import { messageOf } from '../../text/error-text.ts'
import type { PodTarget } from './follow-pod.ts'
import { sidecarTransport } from './transport.ts'

interface Options {
  say: (line: string) => void
  signal: AbortSignal
}

/** Sets `kubernetes.tools` if the sidecars needed them, or `kubernetes.lacks.sidecar`. */
export async function withSidecars<T extends PodTarget>(target: T, options: Options): Promise<T> {
  const access = kubernetesOf(target)
  if (access.lacks?.sidecar !== undefined) return target
  try {
    const tools = await startSidecars(target, options)
    return { ...target, kubernetes: { ...access, ...(tools && { tools }) } }
  } catch (error) {
    options.signal.throwIfAborted()
    await dismissSidecars(access, options.signal)
    return { ...target, kubernetes: { ...access, lacks: { ...access.lacks, sidecar: messageOf(error) } } }
  }
}

async function startSidecars(target: PodTarget, { say, signal }: Options): Promise<Tools | undefined> {
  const uploads = kubernetesOf(target).image === undefined
  const running = []
  for (const { name } of target.nodes) {
    const pod = await membersOf(target).podOf(name, signal)
    const lack = pod && lackOfRoom(pod.object, { uploads })
    if (lack) throw new Error(lack)
    if (pod?.running && !pod.terminating) running.push(name)
  }
  let packed: Promise<Tools> | undefined
  const tools = (): Promise<Tools> => (packed ??= ensureTools(say))
  if (uploads) await tools()
  const transports = running.map(name => sidecarTransport(target, name, 'member', tools))
  const results = await Promise.allSettled(transports.map(transport => transport.channel(':', { signal })))
  for (const transport of transports) transport.close()
  for (const result of results) if (result.status === 'rejected') throw result.reason
  return packed
}
