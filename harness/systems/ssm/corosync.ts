// Detects Corosync versions that do not recover from a link going down.
import type { FaultContext } from '../../fault.ts'
import { completed } from '../../access/unanswered.ts'

const notInstalled = 127

/**
 * Returns why taking a link down would break Corosync permanently; undefined if it would not, or without a root shell.
 * Before 2.4.5, Corosync binds to localhost when it loses its address and treats that as a node even after the link
 * returns (corosync/corosync, issue 36 and commit 96354fba). Only a cluster restart fixes that.
 */
export async function brokenByLinkDown(
  node: string,
  { access, signal }: Pick<FaultContext, 'access' | 'signal'>,
): Promise<string | undefined> {
  if (!access.target.nodes.find(({ name }) => name === node)?.root) return undefined
  const result = await access.root(node).run('corosync -v', { signal })
  if (result.code === notInstalled) return undefined
  const { stdout } = completed(`corosync -v on ${node}`, result)
  const [, version, ...parts] = /version '((\d+)\.(\d+)\.(\d+))/.exec(stdout) ?? []
  const [major = 0, minor = 0, patch = 0] = parts.map(Number)
  return version === undefined || major * 10_000 + minor * 100 + patch >= 20_405
    ? undefined
    : `corosync ${version} on ${node} does not recover after its link goes down; 2.4.5 and newer do`
}
