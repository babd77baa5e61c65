// The released builder `hostIsolation()`: its checks and limits, around the steps of `isolateHost()`.
import type { Need } from '../../target/needs.ts'
import { zstackScenario, type ZstackScenario } from './zstack.ts'
import { isolateHost, type HostIsolation } from '../../systems/zstack/steps/isolate-host.ts'

interface HostCutOff extends Omit<HostIsolation, 'rows'> {
  title: string
  covers: string[]
  needs?: Need[]
}

/**
 * Builds a scenario that partitions a host, which must stop its VMs before another host starts them.
 *
 * @deprecated Use `scenario()` with `system`, and call `isolateHost()` in its body.
 */
export function hostIsolation(
  id: `zstack/${string}`,
  { title, covers: rows, from, needs = [] }: HostCutOff,
): ZstackScenario {
  return zstackScenario(
    id,
    {
      title,
      covers: rows,
      checks: ['business-vms-by-their-level'],
      limit: '8min',
      needs: ['firewall', 'business-vms', ...needs],
    },
    zstack => isolateHost(zstack, { from, rows }),
  )
}
