// The hardened lab as its administrator would describe it: one address for each node, and root only through sudo.
import type { Target } from '../../harness/target/target.ts'
import { target } from './cluster.ts'

// The password of `admin` in hardened/Dockerfile.
process.env.HARDENED_SUDO_PASSWORD = 'correct-horse'

export const hardenedTarget: Target = {
  ...target,
  nodes: target.nodes.map(({ addresses: { heartbeat: _, ...addresses }, ssh, ...node }) => ({
    ...node,
    addresses,
    ...(ssh && {
      ssh: { ...ssh, user: 'admin' },
      root: { ...ssh, user: 'admin', sudo: true, sudoPassword: 'env:HARDENED_SUDO_PASSWORD' },
    }),
  })),
}
