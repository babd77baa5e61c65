// Works out from a generic target file which logins give a Unix shell, and which of those are root.
import { hasConsole, hasShell, shellPrompt, type TargetNode } from '../../../target/target.ts'
import type { GenericTarget } from '../target.ts'
import { isWrittenForShell } from './index.ts'

export function withImpliedLogins(target: GenericTarget): GenericTarget {
  return { ...target, nodes: target.nodes.map(node => withImpliedAccess(withShellIfMeant(node, target))) }
}

/** A Unix login as root is also a root shell. Any other login cannot be asked for the node's address. */
export function withImpliedAccess(node: TargetNode): TargetNode {
  if (!node.ssh) return node
  if (hasShell(node)) return !node.root && node.ssh.user === 'root' ? { ...node, root: node.ssh } : node
  const { discoverAddress, ...known } = node
  return discoverAddress ? { ...known, addresses: { public: node.ssh.openSsh?.hostName ?? node.ssh.host } } : node
}

/**
 * Releases up to 3dfa6047 ran commands in the login's shell if `console` had only a `prompt`, or if the user was root.
 * That still holds for a file that could not work with a console.
 */
function withShellIfMeant(node: TargetNode, target: GenericTarget): TargetNode {
  const { ssh, console } = node
  if (!ssh || Object.keys(console).some(key => key !== 'prompt' && key !== 'entry')) return node
  const withoutConsole = { ...node, console: { prompt: shellPrompt } }
  const looksLikeShell = isPromptOfShell(node, target)
  if (node.root || node.unwrapped || !hasConsole(node)) return looksLikeShell ? withoutConsole : node
  if (!looksLikeShell && !isWrittenForShell(node, target)) return node
  if (console.entry === undefined) return { ...withoutConsole, mayBeConsole: true }
  // If nodes share a login, its shell is on a console server, and only `entry` leads to the node.
  const sharing = target.nodes.filter(other => other.ssh?.host === ssh.host && other.ssh.port === ssh.port)
  return ssh.user === 'root' && sharing.length === 1 ? { ...node, root: ssh, mayBeConsole: true } : node
}

function isPromptOfShell({ ssh, root, console }: TargetNode, { onNodes }: GenericTarget): boolean {
  if (!ssh || console.entry !== undefined) return false
  const prompt = console.prompt.trim()
  // The files that `lab up` of earlier releases wrote have the default prompt.
  if (root)
    return prompt === shellPrompt || (root.host === ssh.host && root.port === ssh.port && root.user === ssh.user)
  const needsExitCodes = [onNodes.holds, onNodes.whole].some(source => typeof source === 'string')
  // Consoles end their prompts with $ and # too, so the sign counts only for root or after a home directory.
  return needsExitCodes && (/~[\] ]?[$#]$/.test(prompt) || (ssh.user === 'root' && /^[$#]$/.test(prompt)))
}
