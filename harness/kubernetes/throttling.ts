// Records how long a CPU limit has held back each member's container. Haywire's sidecars count against the pod's limit.
import type { Access } from '../access.ts'
import type { HistoryWriter } from '../history/history.ts'
import { noted } from '../leases/journal.ts'
import { messageOf } from '../text/error-text.ts'
import { membersOf } from './members.ts'

export const throttlingProbe = 'throttling'

const answersWithinMs = 5000

/** For cgroup v2 and v1. Only cpu.stat.local, since Linux 6.6, also counts what the pod's limit causes. */
const showCounters = `cd "\${HAYWIRE_CGROUPS:-/sys/fs/cgroup}" &&
cat cpu.stat.local cpu/cpu.stat.local cpu.stat cpu/cpu.stat 2>/dev/null`

/** Takes one sample of each running member that has a CPU limit. Never rejects. */
export async function sampleThrottling(
  { access, history }: { access: Access; history: HistoryWriter },
  signal: AbortSignal,
): Promise<void> {
  await Promise.all(
    access.target.nodes.map(async ({ name: node }) => {
      const seen = await read(node, access, signal).catch((error: unknown) => ({ error: messageOf(error) }))
      if (seen) noted(() => history.append({ type: 'sample', probe: throttlingProbe, node, ...seen }))
    }),
  )
}

export function throttledMsIn(counters: string): number {
  const [, unit, count] = /^throttled_(usec|time) (\d+)$/m.exec(counters) ?? []
  if (!count) throw new Error('its cgroup does not count throttling')
  return Math.round(Number(count) / (unit === 'usec' ? 1e3 : 1e6))
}

async function read(node: string, access: Access, signal: AbortSignal): Promise<{ value: object } | undefined> {
  const pod = await membersOf(access.target).podOf(node, signal)
  if (!pod?.running) return undefined
  const { spec } = pod.object
  const own = spec.containers.find(({ name }) => name === pod.container)
  if (![spec, own].some(part => part?.resources?.limits?.cpu)) return undefined
  const { stdout } = await access.console(node).run(showCounters, { signal, timeoutMs: answersWithinMs })
  return { value: { container: pod.containerId, throttledMs: throttledMsIn(stdout) } }
}
