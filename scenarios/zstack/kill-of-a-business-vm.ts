// Business VMs die on a healthy host. The platform must notice, and handle each VM according to its HA level.
import { scenario } from 'haywire'
import { killProcessWith } from 'haywire/faults'
import {
  savePlatformState,
  expectLevelTaken,
  expectProcess,
  expectVm,
  startVmByHand,
  vmsOn,
  withDashes,
} from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title: 'Business VMs killed: the NeverStop VM restarts, the VM with HA level None stays stopped',
    needs: ['root-shell', 'business-vms'],
    disruption: { failure: 'degraded', affects: 'standby', primary: 'may-move' },
    checks: ['business-vms-by-their-level', 'no-read-outage'],
    timeout: '8min',
  },
  async t => {
    const { zstack, cluster } = t
    const { timeouts } = zstack
    const primary = await zstack.primary()
    const [host] = zstack.othersThan(primary)

    t.stage('steady')
    await zstack.expectHealthy(primary)
    const { neverStop, none } = await vmsOn(zstack, host)
    await expectLevelTaken(zstack, none)

    t.stage('fault')
    await using hands = await cluster.inject(savePlatformState(cluster))
    for (const { uuid } of [neverStop, none]) {
      await using killed = await cluster.inject(killProcessWith(host, withDashes(uuid), 'qemu-system-x86_64|qemu-kvm'))
      await killed.heal()
    }
    t.stage('observe')
    await expectVm(zstack, none, 'stays stopped', { within: timeouts.hosts })
    await expectProcess(zstack, neverStop)
    await expectVm(zstack, none, 'stays stopped', { for: timeouts.untouched })
    await startVmByHand(zstack, none)
    await hands.heal()
  },
)
