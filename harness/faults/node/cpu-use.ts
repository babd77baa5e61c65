// Sizes a CPU quota from what a node uses under Haywire's own probes and clients, which alone must not exhaust it.
import type { FaultContext } from '../../fault.ts'
import { asRoot } from '../on-node.ts'

/** Longer than the period of the slowest probe. */
const measuredS = 5
/** Requests queue up without end as the use nears the quota, so the usual load may take two thirds of it. */
const headroom = 1.5

/** The shell code `group` sets `$root` to the mount of the control groups, and `$group` to the one that is throttled. */
export async function quotaAboveUse(group: string, node: string, context: FaultContext): Promise<number> {
  const said = await asRoot(node, `${group}\n${used}; sleep ${measuredS}; ${used}`, context)
  const [beforeNs = NaN, afterNs = NaN] = said.trim().split('\n').map(Number)
  const percent = (100 * (afterNs - beforeNs)) / (measuredS * 1e9)
  if (!(percent >= 0)) throw new Error(`the CPU use of ${node} cannot be measured; state a percentage for the throttle`)
  return Math.ceil(headroom * percent)
}

/** Prints the CPU time in ns, by cgroup v2 or v1. Without accounting for the group, v1 has that of the whole node. */
const used = `{ sed -n 's/^usage_usec \\(.*\\)/\\1000/p' "$root$group/cpu.stat" "$root/unified$group/cpu.stat"
cat "$root/cpuacct$group/cpuacct.usage" "$root/cpuacct/cpuacct.usage"; echo none; } 2>/dev/null | sed -n 1p`
