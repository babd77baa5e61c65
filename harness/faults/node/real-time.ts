// Finds real-time services, which a CPU quota breaks on kernels with RT_GROUP_SCHED instead of slowing them down.
import { asRoot, type NodeAccess } from '../on-node.ts'

/** SCHED_FIFO and SCHED_RR of sched.h. */
const realTimePolicies = ['1', '2']
/** PF_KTHREAD of the kernel's sched.h. */
const kernelThread = 0x20_00_00

const survey = `{ cat "/boot/config-$(uname -r)" || zcat /proc/config.gz; } 2>/dev/null | grep CONFIG_RT_GROUP_SCHED
grep -hs '' /proc/[0-9]*/task/[0-9]*/stat
systemctl show --all '*.service' -p Id -p CPUSchedulingPolicy 2>/dev/null
exit 0`

/**
 * Why a CPU quota would harm the node; undefined if it would not. A quota moves the services into a control group that
 * has no real-time budget: a real-time service cannot start there, and one that runs makes the kernel refuse the quota.
 * A kernel whose configuration cannot be read counts as one with RT_GROUP_SCHED.
 */
export async function whyNotThrottle(node: string, context: NodeAccess): Promise<string | undefined> {
  const text = await asRoot(node, survey, context)
  if (text.includes('# CONFIG_RT_GROUP_SCHED is not set')) return undefined
  const names = [...new Set([...realTimeThreads(text), ...realTimeUnits(text)])]
  return names.length === 0
    ? undefined
    : `${node} has real-time services (${names.join(', ')}), which a CPU quota breaks on kernels with RT_GROUP_SCHED`
}

function realTimeThreads(text: string): string[] {
  return [...text.matchAll(/^\d+ \((.*)\) (\S .*)$/gm)].flatMap(([, name = '', rest = '']) => {
    // proc_pid_stat(5): the flags are field 9 and the policy is field 41; `rest` begins with field 3.
    const fields = rest.split(' ')
    return (Number(fields[6]) & kernelThread) === 0 && realTimePolicies.includes(fields[38] ?? '') ? [name] : []
  })
}

/** Also those that do not run now: a failover may start them. */
function realTimeUnits(text: string): string[] {
  return text
    .split('\n\n')
    .filter(unit => realTimePolicies.includes(/^CPUSchedulingPolicy=(\d+)$/m.exec(unit)?.[1] ?? ''))
    .flatMap(unit => /^Id=(.*)$/m.exec(unit)?.[1] ?? [])
}
