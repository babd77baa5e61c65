// Keeps the addresses in a target current while its pods are replaced.
import { noAddress, type PodTarget, type TargetNode } from '../target/target.ts'
import { membersOf, type MemberPod } from './members.ts'
import { hasEnded } from './objects.ts'

const followed = new WeakSet<TargetNode[]>()

/**
 * Changes the target's nodes in place from now on, so read an address when it is needed and do not keep it. Resolves
 * once they are current. While the API server is unreachable, they stay as they are.
 */
export async function followAddresses(target: PodTarget): Promise<void> {
  const { nodes } = target
  if (!nodes.some(({ pod }) => pod)) return
  const members = membersOf(target)
  if (!followed.has(nodes))
    members.onChange((name, pod) => {
      for (const node of nodes) if (node.name === name) update(node, pod)
    })
  followed.add(nodes)
  await Promise.allSettled(nodes.map(async node => update(node, await members.podOf(node.name))))
}

function update(node: TargetNode, pod: MemberPod | undefined): void {
  // A pod that has ended still shows its address, which is free for any other pod.
  node.addresses.public = pod && hasEnded(pod.object) ? noAddress : (pod?.address ?? noAddress)
  if (pod && node.pod?.replacedBy) node.pod.currentName = pod.name
}
