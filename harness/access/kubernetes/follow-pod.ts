// Finds the pod in which a member's commands can run now, and reports when they no longer can.
import { membersOf, type MemberPod } from '../../kubernetes/members.ts'
import type { SidecarRole } from '../../kubernetes/sidecar-spec.ts'
import type { PodTarget } from '../../target/target.ts'
import type { Link } from '../session-transport.ts'

/** Ends the link when the pod is gone, or for the role `member` when its container has exited. */
export async function followPod(
  target: PodTarget,
  node: string,
  role: SidecarRole,
  link: Pick<Link, 'signal' | 'end'>,
): Promise<MemberPod> {
  const members = membersOf(target)
  const pod = await members.podOf(node, link.signal)
  if (!pod) throw new Error('it has no pod')
  if (!pod.address || (role === 'member' && !pod.running)) throw new Error('its container is not running')
  const changes = members.onChange((changed, now) => {
    if (changed !== node) return
    if (now?.uid !== pod.uid) link.end('its pod is gone')
    else if (role === 'member' && (!now.running || now.containerId !== pod.containerId))
      link.end('its container has exited')
  })
  link.signal.addEventListener('abort', () => changes[Symbol.dispose]())
  return pod
}
