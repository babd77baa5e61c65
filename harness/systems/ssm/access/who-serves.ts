// Identifies the server behind the VIP from its MAC address, the page or the consoles. The MAC address is not visible
// behind a router or over IPv6.
import { limited } from '../../../time/deadline.ts'
import type { SsmCluster } from '../cluster.ts'
import type { SsmConsole } from './console.ts'
import type { SsmGui } from './gui.ts'
import { serverAt, type SsmAnswer } from './server-at.ts'

interface Witnesses {
  cluster: SsmCluster
  console: Pick<SsmConsole, 'haStatus'>
  gui: Pick<SsmGui, 'haPage'>
}

/** Sends a request to the VIP. `server` is null if none serves, or if it cannot be identified. */
export async function whoServes({ cluster, console, gui }: Witnesses, signal: AbortSignal): Promise<SsmAnswer> {
  const answer = await serverAt(cluster.vip, cluster.target, signal)
  if (!answer.serves) return answer
  if (answer.server !== null) return answer
  const servedBy = (server: string, how: string): SsmAnswer => ({
    ...answer,
    server,
    observed: `${answer.observed}, by ${server} ${how}`,
  })
  const named = await gui
    .haPage(signal)
    .then(({ active }) => active.node)
    .catch(() => undefined)
  signal.throwIfAborted()
  if (named !== undefined) return servedBy(named, 'according to its page')
  const [only, ...more] = await mastersOf(cluster, console, signal)
  if (only !== undefined && more.length === 0) return servedBy(only, 'according to the consoles')
  return { ...answer, observed: `${answer.observed}, by a server that neither the page nor the consoles identify` }
}

/** The console timeout. A powered-off server never answers, and cannot be the one that serves. */
const consoleMs = 8000

/**
 * The servers whose console reports master. The VIP and the web application follow that role (SSM-12). Rejects if a
 * console answers with a role that is unreadable.
 */
async function mastersOf(
  { nodes }: SsmCluster,
  console: Pick<SsmConsole, 'haStatus'>,
  signal: AbortSignal,
): Promise<string[]> {
  using limit = limited(consoleMs, signal)
  const roles = await Promise.all(
    nodes.map(async node => {
      const said = await console.haStatus(node, limit.signal).catch(() => undefined)
      return said?.status.replication?.role === 'master' ? [node.name] : []
    }),
  )
  signal.throwIfAborted()
  return roles.flat()
}
