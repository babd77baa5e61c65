// Tells whether a node keeps more and more connections whose clients have gone, as a server does while it is blocked.
import { setTimeout as pause } from 'node:timers/promises'
import type { Access } from '../access.ts'
import { lacksShell, userShellOn } from '../own-commands.ts'
import { dataNodesOf } from '../target/target.ts'
import { now, startClock, type RunClock } from '../time/clock.ts'

/**
 * 08 is the state CLOSE_WAIT: the other side has closed the connection, and the server has not. The sixth field after
 * it is the inode, which is 0 if the server never accepted the connection, as when it hangs.
 */
export const countAbandoned =
  "cat /proc/net/tcp /proc/net/tcp6 2>/dev/null | grep -cE ':[0-9A-F]{4} 08( +[^ ]+){5} +[1-9]'"

const readMs = 5000
const restMs = 1000
/** Any server is slow to close a few. */
const leastGrowth = 5
/** A client that is blocked asks again only at its next timeout, and must not get an old answer then. */
const readsOnMs = 12_000
const firstPollsMs = 3000
const lastPollsMs = 8000

/** The function answers from earlier readings. Those are compared with the counts when it was made. */
export function abandonedSessionsWatch(access: Access, clock: RunClock, signal: AbortSignal): () => boolean {
  const nodes = dataNodesOf(access.target.nodes)
    .filter(({ name }) => !lacksShell(access.target, name))
    .map(({ name }) => ({ name, least: Infinity, growth: 0, isFollowed: false }))
  let until = 0
  const follow = async (node: (typeof nodes)[number]): Promise<void> => {
    node.isFollowed = true
    do {
      const count = await countOn(access, node.name, signal)
      node.least = Math.min(node.least, count ?? Infinity)
      node.growth = (count ?? 0) - node.least
      await pause(restMs, undefined, { signal }).catch(() => undefined)
    } while (!signal.aborted && now(clock) < until)
    node.isFollowed = false
  }
  const followAll = (): void => {
    for (const node of nodes) if (!node.isFollowed && !signal.aborted) void follow(node)
  }
  followAll()
  return () => {
    until = now(clock) + readsOnMs
    followAll()
    return nodes.some(({ growth }) => growth >= leastGrowth)
  }
}

/**
 * For a wait whose polls are a client's requests. Call the result before each: it rests for half the time so far while
 * sessions pile up, but not near the end, so that the wait still sees a recovery in time.
 */
export function restingPolls(access: Access, withinMs: number): (signal: AbortSignal) => Promise<void> {
  const clock = startClock()
  let arePilingUp: (() => boolean) | undefined
  return async signal => {
    const t = now(clock)
    if (t < firstPollsMs) return
    arePilingUp ??= abandonedSessionsWatch(access, clock, signal)
    if (arePilingUp()) await pause(Math.max(0, Math.min(t / 2, withinMs - lastPollsMs - t)), undefined, { signal })
  }
}

async function countOn(access: Access, node: string, signal: AbortSignal): Promise<number | undefined> {
  const printed = await userShellOn(access, node)
    .run(countAbandoned, { timeoutMs: readMs, signal })
    .catch(() => undefined)
  const count = Number.parseInt(printed?.stdout ?? '')
  return Number.isNaN(count) ? undefined : count
}
