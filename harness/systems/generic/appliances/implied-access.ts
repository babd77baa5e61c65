// Works out from a generic target file which logins give a Unix shell, and which of those are root.
import { hasShell, shellPrompt, type TargetNode } from '../../../target/target.ts'
import type { GenericTarget } from '../target.ts'

/** Earlier releases ignored a `console` that has only a `prompt`. It is still ignored if the login is a shell. */
export function withImpliedLogins(target: GenericTarget): GenericTarget {
  const nodes = target.nodes.map(node =>
    withImpliedAccess(isPromptOfShell(node, target) ? { ...node, console: { prompt: shellPrompt } } : node),
  )
  return { ...target, nodes }
}

/** A Unix login as root is also a root shell. Any other login cannot be asked for the node's address. */
export function withImpliedAccess(node: TargetNode): TargetNode {
  if (!node.ssh) return node
  if (hasShell(node)) return !node.root && node.ssh.user === 'root' ? { ...node, root: node.ssh } : node
  const { discoverAddress, ...known } = node
  return discoverAddress ? { ...known, addresses: { public: node.ssh.openSsh?.hostName ?? node.ssh.host } } : node
}

function isPromptOfShell({ ssh, root, console }: TargetNode, { onNodes }: GenericTarget): boolean {
  if (!ssh || (console.entry ?? console.answers ?? console.errors) !== undefined) return false
  const prompt = console.prompt.trim()
  // The files that `lab up` of earlier releases wrote have the default prompt.
  if (root)
    return prompt === shellPrompt || (root.host === ssh.host && root.port === ssh.port && root.user === ssh.user)
  const needsExitCodes = [onNodes.holds, onNodes.whole].some(source => typeof source === 'string')
  // Consoles end their prompts with $ and # too, so the sign counts only for root or after a home directory.
  return needsExitCodes && (/~[\] ]?[$#]$/.test(prompt) || (ssh.user === 'root' && /^[$#]$/.test(prompt)))
}
