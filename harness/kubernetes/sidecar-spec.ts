// What a pod's sidecar is: an ephemeral container without volumes that waits for Haywire's tools and then runs pod.py.
import { quote } from '../access.ts'
import { ofImage } from '../engine/attached/sidecar.ts'
import type { MemberPod } from './members.ts'
import type { PodContainer } from './objects.ts'
import { memoryLimitOf } from './sidecar-room.ts'

/** A `member` sidecar sees the member's processes and dies with them. A `network` sidecar outlives their restart. */
export type SidecarRole = 'member' | 'network'

export const toolsFolder = '/.haywire'
/** A sidecar exits when this file exists and no undo is armed. */
export const dismissedFile = '/dev/haywire-dismissed'
/** A session prints this line if the tools must be uploaded. */
export const wantsTools = 'haywire-wants-tools'

/** A sidecar without an armed undo exits after this long without a sign of Haywire. */
const idleLimitS = 600

/**
 * Works in any shell. If the pod runs out of memory, the kernel prefers the sidecar. The sidecar's own image has
 * the tools in its root directory.
 */
const preamble = `echo 1000 > /proc/self/oom_score_adj
if [ -d /usr/lib/haywire ]; then folder=; else folder=${toolsFolder}; fi
nap() { $folder/usr/bin/busybox sleep 0.1 || sleep 0.1 || sleep 1; } 2>/dev/null`

/** Before it gives up, it lets waiting sessions exit, whose children would otherwise become those of the member. */
const start = `${preamble}
trap ': > ${dismissedFile}' TERM
naps=0
until [ -z "$folder" ] || [ -e $folder/unpacked ]; do
  [ $((naps += 1)) -lt ${idleLimitS * 10} ] || : > ${dismissedFile}
  if [ -e ${dismissedFile} ]; then sleep 1; exit 0; fi
  nap
done
exec $folder/usr/bin/busybox sh $folder/usr/lib/haywire/start-in-pod.sh "$folder" "$1"`

/** It asks again if another process's upload has failed. */
const session = `${preamble}
until [ -e /run/image/ready ]; do
  [ ! -e ${dismissedFile} ] || exit 1
  [ -d $folder/ ] || echo ${wantsTools}
  nap
done
exec $folder/usr/bin/busybox env -i $folder/usr/bin/python3 -IS $folder/usr/lib/haywire/session.py \\
  --environment /dev/haywire-environment`

export const sessionWords = ['/bin/sh', '-c', session]

/** Every process computes the same value for the same name, so that adding it twice changes nothing. */
export function sidecarSpec(
  pod: MemberPod,
  { name, role, image }: { name: string; role: SidecarRole; image?: string | undefined },
): object {
  const member = memberContainer(pod)
  const { seLinuxOptions, appArmorProfile, privileged } = member.securityContext ?? {}
  const variables = {
    HAYWIRE_CONNECTION: `${pod.object.status.hostIP} 0 ${pod.address} 0`,
    HAYWIRE_HEALTH_CHECK: healthCheckOf(pod),
  }
  const settings = { idleLimitS, variables, ...(role === 'member' && memberSettings(pod, image)) }
  const words = ['/bin/sh', '-c', start, 'haywire-sidecar', JSON.stringify(settings)]
  return {
    name,
    image: image ?? member.image,
    imagePullPolicy: 'IfNotPresent',
    // Kubernetes expands `$(NAME)` and `$$` in a command.
    command: words.map(word => word.replaceAll('$', () => '$$')),
    terminationMessagePolicy: 'FallbackToLogsOnError',
    env: [...(role === 'member' ? variablesOf(member) : []), { name: 'LD_PRELOAD' }],
    ...(role === 'member' && { targetContainerName: member.name, envFrom: member.envFrom }),
    securityContext: {
      runAsUser: 0,
      runAsGroup: 0,
      runAsNonRoot: false,
      capabilities: { add: ['NET_ADMIN', 'NET_RAW', ...(role === 'member' ? ['SYS_PTRACE', 'SYS_CHROOT'] : [])] },
      seLinuxOptions,
      // A profile reaches only processes that have the same one.
      appArmorProfile: privileged ? { type: 'Unconfined' } : appArmorProfile,
    },
  }
}

/** The member's readiness probe as a shell command, for `$HAYWIRE_HEALTH_CHECK`. */
export function healthCheckOf(pod: MemberPod): string | undefined {
  const { readinessProbe: { exec, httpGet } = {}, ports = [] } = memberContainer(pod)
  if (exec) return `in-container ${exec.command.map(quote).join(' ')}`
  if (!httpGet) return undefined
  const { scheme = 'HTTP', host = pod.address ?? '', port, path = '', httpHeaders = [] } = httpGet
  const number = ports.find(({ name }) => name === port)?.containerPort ?? port
  const address = host.includes(':') ? `[${host}]` : host
  const url = `${scheme.toLowerCase()}://${address}:${number}/${path.replace(/^\//, '')}`
  const headers = httpHeaders.flatMap(({ name, value }) => ['-H', `${name}: ${value}`])
  return `curl -fgksS -o /dev/null ${[...headers, url].map(quote).join(' ')}`
}

function memberContainer({ name, container, object }: MemberPod): PodContainer {
  const found = object.spec.containers.find(each => each.name === container)
  if (!found) throw new Error(`the pod ${name} has no container ${container}`)
  return found
}

function memberSettings(pod: MemberPod, image: string | undefined): object {
  const member = memberContainer(pod)
  return {
    member: {
      containerId: pod.object.spec.shareProcessNamespace ? pod.containerId?.replace(/.*\//, '') : undefined,
      sameImage: (image ?? member.image) === member.image,
      directory: member.workingDir,
      memoryLimit: memoryLimitOf(pod.object.spec),
      ofImage: ofImage.source,
    },
  }
}

/** A Secret stays a reference, which the kubelet resolves. A limit must be that of the member's container. */
function variablesOf({ name: containerName, env = [] }: PodContainer): object[] {
  return env
    .filter(({ name }) => name !== 'LD_PRELOAD')
    .map(variable => {
      const resource = variable.valueFrom?.resourceFieldRef
      return resource ? { ...variable, valueFrom: { resourceFieldRef: { containerName, ...resource } } } : variable
    })
}
