// Starts the first sidecar of each member, or finds out why commands must run without one.
import { membersOf } from '../../kubernetes/members.ts'
import { cpuWarning, lackOfRoom } from '../../kubernetes/sidecar-room.ts'
import { dismissSidecars } from '../../kubernetes/sidecar.ts'
import { ensureTools, uploadLimitMs } from '../../kubernetes/tools.ts'
import { kubernetesOf, type PodTarget, type PodTools, type TargetNode } from '../../target/target.ts'
import { textOf } from '../../text/error-text.ts'
import { plainShell } from '../shell.ts'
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
    return { ...target, ...(await startSidecars(target, options)) }
  } catch (error) {
    options.signal.throwIfAborted()
    await dismissSidecars(access, options.signal)
    return { ...target, kubernetes: { ...access, lacks: { ...access.lacks, sidecar: textOf(error) } } }
  }
}

async function startSidecars(target: PodTarget, { say, signal }: Options): Promise<PodTarget> {
  const uploads = kubernetesOf(target).image === undefined
  const running: string[] = []
  let warning: string | undefined
  for (const { name } of target.nodes) {
    const pod = await membersOf(target).podOf(name, signal)
    const lack = pod && lackOfRoom(pod.object, { uploads })
    if (lack) throw new Error(lack)
    warning ??= pod && cpuWarning(pod.object, { uploads })
    if (pod?.running && !pod.terminating) running.push(name)
  }
  if (warning) say(`warning: ${warning}`)
  let packed: Promise<PodTools> | undefined
  const tools = (): Promise<PodTools> => (packed ??= ensureTools(say))
  if (uploads) await tools()
  const starts = target.nodes.map(async (node): Promise<TargetNode> => {
    if (!node.pod || !running.includes(node.name)) return node
    const transport = sidecarTransport(target, node.name, 'member', tools)
    const { stdout } = await plainShell(transport)
      .run('[ $HAYWIRE_MAIN_PID != 1 ] || cat /proc/1/comm', { signal, timeoutMs: uploadLimitMs })
      .finally(() => transport.close())
    return stdout === '' ? node : { ...node, pod: { ...node.pod, firstProcess: stdout.trim() } }
  })
  // A sidecar that is still starting could not be dismissed.
  await Promise.allSettled(starts)
  const nodes = await Promise.all(starts)
  return { nodes, kubernetes: { ...kubernetesOf(target), ...(packed && { tools: await packed }) } }
}
