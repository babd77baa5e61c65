// Verifies before a run that every node of a real cluster is reachable by SSH, and that its power driver works.
import { accessTo, systemOf } from '../../harness/systems/index.ts'
import { AccessError, type Access } from '../../harness/access.ts'
import { hazardsOn } from '../../harness/systems/hazards.ts'
import { hasConsole, hasRootShell, type Hazard, type Target } from '../../harness/target/target.ts'
import { asUnfit, ExitError, exitCodes } from '../exit.ts'
import { packagesToInstall } from './base-programs.ts'
import { inspectAsRoot, onEach, withPrograms } from './inspect-as-root.ts'
import { requireJumpHostsOutside } from './jump-hosts.ts'
import { nodesWithAddresses } from './node-addresses.ts'
import { lacksShell, requireAnswer } from '../../harness/own-commands.ts'
import { KubectlError } from '../../harness/host/kubectl.ts'

/** Timeout for one login. */
const loginLimitMs = 20_000

/** What the user should check, for each kind of AccessError. */
export const advice: Record<AccessError['kind'], string> = {
  unreachable: 'Check the address, that the node is on, and that no firewall blocks this machine.',
  'refused-login': 'Check the user and the password or key in the target file.',
  'changed-host-key':
    'If the host is new or was reinstalled, verify its key, and put it in `hostKey` or in known_hosts ' +
    '(by running `ssh` once). If not, the connection may be intercepted.',
  timeout: 'It accepts connections but does not answer: check its console.',
  broken: 'The connection broke; check the node and the network.',
  'host-changed': 'A network interface of this host was added or removed; try again.',
  missing: 'Check that everything the target file refers to exists.',
  question: 'Log in manually and answer the prompt. If a generic console asks every time, add it to `answers`.',
}

/**
 * Returns the target with what was detected on its nodes. Throws ExitError 3 if a node is unreachable or lacks a
 * package, or if `power` is needed and cannot be controlled.
 */
export async function requireReachable(
  target: Target,
  { power, signal }: { power: boolean; signal: AbortSignal },
): Promise<Target> {
  const access = accessTo(target)
  const { consoleLook, unixLogin, nodeHealth } = systemOf(target)
  const programs: string[][] = []
  const hazards: Hazard[] = []
  try {
    for (const node of target.nodes) {
      if (!lacksShell(target, node.name)) {
        const shell = unixLogin && hasConsole(node) ? access.root(node.name) : access.console(node.name)
        await reach(node.name, () => shell.run(consoleLook, { timeoutMs: loginLimitMs, signal }))
      } else if (node.ssh ?? power) await reach(node.name, () => requireAnswer(access, node.name, signal))
      if (node.pod?.withoutSidecar)
        hazards.push(...(await reach(node.name, () => hazardsOn(node.name, access, signal))))
      if (!hasRootShell(node)) continue
      const found = await reach(node.name, () => inspectAsRoot(access.root(node.name), signal), withoutRoot)
      const packages = packagesToInstall(found)
      if (packages !== undefined) throw new ExitError(exitCodes.unfit, `on ${node.name}, ${packages}${withoutRoot}`)
      programs.push(found)
      hazards.push(...(await reach(node.name, () => hazardsOn(node.name, access, signal), withoutRoot)))
    }
    if (power && target.power) await Promise.all(target.nodes.map(({ name }) => requirePower(access, name, signal)))
    const located = await reach('a node', () => withNodesLocated(access, signal))
    const lostAtBoot = await reach('a node', async () => nodeHealth?.lostAtBoot(access, signal))
    const found = { ...(hazards.length > 0 && { hazards }), ...(lostAtBoot && { lostAtBoot }) }
    return withPrograms({ ...located, ...found }, onEach(programs))
  } finally {
    await access.close()
  }
}

/** The target with the IP addresses of its nodes. Throws ExitError 3 if one is unknown, or is that of a jump host. */
export async function withNodesLocated(access: Access, signal: AbortSignal): Promise<Target> {
  const nodes = await nodesWithAddresses(access, signal)
  await requireJumpHostsOutside(nodes, access, signal)
  return { ...access.target, nodes }
}

/** The same. If a node does not answer, returns the target as it is, and leaves the report to `inspectTarget`. */
export async function locatedIfReachable(target: Target): Promise<Target> {
  if (target.kubernetes) return target
  const access = accessTo(target)
  try {
    return await withNodesLocated(access, new AbortController().signal)
  } catch (error) {
    if (error instanceof AccessError) return target
    throw error
  } finally {
    await access.close()
  }
}

/** Appended to the error if the root login fails. */
export const withoutRoot = '\nWithout `root` in the target file, Haywire skips the scenarios that need it'

/** Finds a wrong BMC password before the first fault needs it. */
async function requirePower(access: Access, node: string, signal: AbortSignal): Promise<void> {
  let wrong = 'cannot be read'
  try {
    const power = access.power(node)
    await power.status(signal)
    wrong = 'must not be switched off'
    await power.requireReturn?.(signal)
  } catch (cause) {
    if (!(cause instanceof AccessError)) throw cause
    throw new ExitError(
      exitCodes.unfit,
      `the power of ${node} ${wrong} (${cause.kind}): ${cause.message.trimEnd()}\n` +
        'Without `power` in the target file, Haywire skips the scenarios that need it',
      { cause },
    )
  }
}

async function reach<T>(node: string, attempt: () => Promise<T>, otherwise = ''): Promise<T> {
  try {
    return await attempt()
  } catch (cause) {
    if (cause instanceof KubectlError) return asUnfit(cause)
    if (!(cause instanceof AccessError)) throw cause
    throw new ExitError(
      exitCodes.unfit,
      `${node} cannot be reached (${cause.kind}): ${cause.message}. ${advice[cause.kind]}${otherwise}`,
      { cause },
    )
  }
}
