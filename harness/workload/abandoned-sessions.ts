// Tells whether a node keeps more and more connections whose clients have gone, as a server does while it is blocked.
import type { Access } from '../access.ts'
import { lacksShell, userShellOn } from '../own-commands.ts'
import { dataNodesOf } from '../target/target.ts'
import { now, type RunClock } from '../time/clock.ts'

/** 08 is the state CLOSE_WAIT: the other side has closed the connection, and the server has not. */
export const countAbandoned = String.raw`cat /proc/net/tcp /proc/net/tcp6 2>/dev/null | grep -c ':[0-9A-F]\{4\} 08 '`

const readMs = 5000
const restMs = 1000
/** Any server is slow to close a few. */
const leastGrowth = 5

/** The function answers from earlier readings. The nodes are read only while it is being called. */
export function abandonedSessionsWatch(access: Access, clock: RunClock): () => boolean {
  const nodes = new Map<string, { dueAt: number; least: number; latest: number }>()
  const read = async (name: string): Promise<void> => {
    const node = nodes.get(name) ?? { dueAt: 0, least: Infinity, latest: 0 }
    if (now(clock) < node.dueAt || lacksShell(access.target, name)) return
    nodes.set(name, Object.assign(node, { dueAt: Infinity }))
    const printed = await userShellOn(access, name)
      .run(countAbandoned, { timeoutMs: readMs })
      .catch(() => undefined)
    const count = Number.parseInt(printed?.stdout ?? '')
    if (!Number.isNaN(count)) Object.assign(node, { latest: count, least: Math.min(node.least, count) })
    node.dueAt = now(clock) + restMs
  }
  return () => {
    for (const { name } of dataNodesOf(access.target.nodes)) void read(name)
    return nodes.values().some(({ least, latest }) => latest - least >= leastGrowth)
  }
}
