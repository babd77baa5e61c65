// Temporarily changes the root password of a node.
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault, FaultKind } from '../../../fault.ts'
import { message } from '../../../message.ts'
import { byKey } from '../key-login.ts'
import { changedPassword, restoredByHand, type ChangedPassword } from './changed-password.ts'

const limitMs = 20_000

/** Changes the root password of a node until the fault is healed. */
export function nodePassword(node: NodeLike): Fault<ChangedPassword> {
  return {
    kind: 'node-password',
    node: nameOf(node),
    parameters: {},
    title: message('fault.another-password-for-root', 'change the root password on {node}', { node: nameOf(node) }),
  }
}

export const nodePasswordKind: FaultKind<ChangedPassword> = {
  name: 'node-password',
  what: "Changes a node's root password (chpasswd). Healing restores the original, even if it was changed again in the meantime.",
  effect: () => 'unharmed',
  needs: ['root-shell', 'key-login'],
  step: { make: node => nodePassword(node) },
  ...changedPassword({
    where: node => `on ${node}`,
    async enter(command, node, { access, signal }, stdin) {
      const { code, stdout, stderr } = await access.root(node).run(command, { signal, timeoutMs: limitMs, stdin })
      if (code !== 0) throw new Error(`${node}: ${(stderr || stdout).trim() || `exited ${code}`}`)
      return stdout
    },
    change: password => ({ command: 'chpasswd', given: `root:${password}\n` }),
    // Use tools that lock /etc/shadow, because other programs may change it too.
    restore: `printf '%s\\n' "$line" | cut -d : -f 1,2 | chpasswd -e &&
day=$(printf '%s\\n' "$line" | cut -d : -f 3) && chage -d "\${day:--1}" root`,
    byKey: (node, { access }) => byKey(access.target.nodes.find(({ name }) => name === node)),
  }),
  undo: (_parameters, node, lease) => `as root on ${node}: ${restoredByHand(lease)}`,
}
