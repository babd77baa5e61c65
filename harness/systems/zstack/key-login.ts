// The need `key-login`: root logs in to the nodes with an SSH key, so a scenario can change its password.
import type { SshNode, TargetNode } from '../../target/target.ts'
import type { Capability } from '../contract/capability.ts'
import type { ZstackTarget } from './target.ts'

export function byKey(node: Pick<TargetNode, 'ssh' | 'root'> | undefined): boolean {
  return node !== undefined && [node.ssh, node.root].every(login => login?.privateKey ?? login?.agent)
}

export const keyLogin: Capability<ZstackTarget> = {
  has: ({ nodes }) => nodes.every(byKey),
  called: 'SSH key login for root on its nodes',
  remedy: {
    name: 'SSH key login for root on each node (`privateKey` or `agent`, in `ssh` and `root`)',
    apply: target => ({
      ...target,
      nodes: (target.nodes as SshNode[]).map(({ ssh, root = ssh, ...node }) => ({
        ...node,
        ssh: { ...ssh, privateKey: 'env:KEY' },
        root: { ...root, privateKey: 'env:KEY' },
      })),
    }),
  },
}
