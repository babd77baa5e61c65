// Who serves the VIP, by whatever sign there is: the network card that has the address, the words of its page, the
// servers' consoles. Behind a router, and by IPv6, nobody sees the card.
import { limited } from '../../time/deadline.ts'
import type { SsmCluster } from './cluster.ts'
import type { SsmConsole } from './console.ts'
import type { SsmGui } from './gui.ts'
import { serverAt, type SsmAnswer } from './wire.ts'

interface Witnesses {
  cluster: SsmCluster
  console: Pick<SsmConsole, 'haStatus'>
  gui: Pick<SsmGui, 'haPage'>
}

/** The VIP is asked; `server` is null where nobody serves, or nobody can tell who. */
export async function whoServes({ cluster, console, gui }: Witnesses, signal: AbortSignal): Promise<SsmAnswer> {
  const answer = await serverAt(cluster.vip, cluster.target, signal)
  if (!answer.serves) return answer
  if (answer.server !== null) return answer
  const told = (server: string, how: string): SsmAnswer => ({
    ...answer,
    server,
    observed: `${answer.observed}, by ${server} ${how}`,
  })
  const page = await gui.haPage(signal).catch(() => undefined)
  signal.throwIfAborted()
  if (page) return told(page.active.node, 'as its page says')
  const [only, ...more] = await mastersOf(cluster, console, signal)
  if (only !== undefined && more.length === 0) return told(only, 'as the consoles say')
  return { ...answer, observed: `${answer.observed}, by a server that neither page nor consoles name` }
}

/** A server without power never answers, and is not the one that serves, in ms. */
const consoleMs = 8000

/** Those whose console says that they have the database that takes writes: VIP and web application go with it (SSM-12). */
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
