// The steps for a partitioned host that runs business VMs.
import { isolate } from '../../../faults/network/isolate.ts'
import { expectRunsWithout, expectVm } from '../expectations/business-vms.ts'
import { startVmByHand } from '../expectations/platform-actions.ts'
import { vmsOn } from '../expectations/vm-placement.ts'
import { savePlatformState } from '../faults/save-platform-state.ts'
import type { Zstack } from '../expectations/expectations.ts'

/** The options of `isolateHost()`. */
export interface HostIsolation {
  /** The networks that the host loses. Defaults to all of them. */
  from?: string[]
  /** The requirements that the restart of its VMs proves. */
  rows?: string[]
}

/** Partitions a host, which must stop its VMs before another host starts them. */
export async function isolateHost(zstack: Zstack, { from, rows = [] }: HostIsolation): Promise<void> {
  const { cluster, story, timeouts } = zstack
  const primary = await zstack.primary()
  const [lost] = zstack.othersThan(primary)

  story.stage('steady')
  const { neverStop, none } = await vmsOn(zstack, lost)

  story.stage('fault')
  await using hands = await cluster.inject(savePlatformState(cluster))
  await using cut = await cluster.inject(isolate(lost, from ? { from } : {}))
  story.stage('observe')
  await expectRunsWithout(zstack, lost, neverStop, { rows })

  story.stage('heal')
  await cut.heal()
  story.stage('settle')
  await zstack.expectHealthy(primary, { within: timeouts.rejoined })
  await zstack.expectHostsConnected({ within: timeouts.hosts })
  // The platform learns that the VM has stopped only when it next synchronizes with the host.
  await expectVm(zstack, none, 'stays stopped', { within: timeouts.hosts })
  await expectVm(zstack, none, 'stays stopped', { for: timeouts.untouched })
  await startVmByHand(zstack, none)
  await hands.heal()
}
