// A node with business VMs but without the management VM loses power. The platform stays up and handles each VM
// according to its HA level.
import { scenario } from 'haywire'
import { powerOff } from 'haywire/faults'
import {
  savePlatformState,
  currentConfiguration,
  expectImage,
  expectRunsWithout,
  expectStorages,
  expectStoragesShared,
  expectVm,
  startVmByHand,
  vmsOn,
} from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title:
      'Power loss on a host of business VMs: its NeverStop VM restarts once elsewhere, its None VM needs a manual start',
    needs: ['power', 'business-vms'],
    disruption: { failure: 'node-loss', affects: 'standby', primary: 'may-move', checkSurvivors: false },
    checks: ['business-vms-by-their-level', 'no-read-outage'],
    covers: ['ZST-33', 'ZST-64', 'ZST-65', 'ZST-76', 'ZST-86'],
    timeout: '8min',
  },
  async t => {
    const { zstack, cluster } = t
    const { timeouts } = zstack
    const primary = await zstack.primary()
    const [lost] = zstack.othersThan(primary)

    t.stage('steady')
    await expectStorages(zstack, { rows: [] })
    const configuration = await currentConfiguration(zstack, primary)
    await expectStoragesShared(zstack, configuration, { rows: ['ZST-33'] })
    const { neverStop, none } = await vmsOn(zstack, lost)

    t.stage('fault')
    await using hands = await cluster.inject(savePlatformState(cluster))
    await using loss = await cluster.inject(powerOff(lost))
    t.stage('observe')
    await zstack.expectHosts({ [lost.name]: { status: 'Disconnected' } }, { within: timeouts.hosts, rows: ['ZST-64'] })
    await expectRunsWithout(zstack, lost, neverStop, { rows: ['ZST-76'] })
    await zstack.expectStaysOn(primary, { for: timeouts.takenOver, rows: ['ZST-64'] })

    t.stage('heal')
    await loss.heal()
    t.stage('settle')
    await zstack.expectHealthy(primary, { within: timeouts.rejoined, rows: ['ZST-65'] })
    await zstack.expectHostsConnected({ within: timeouts.hosts, rows: ['ZST-65'] })
    await zstack.expectHealthy(primary, { by: lost, within: timeouts.rejoined, rows: ['ZST-86'] })
    await expectImage(zstack, configuration, { rows: ['ZST-86'] })
    await expectVm(zstack, none, 'stays stopped', { within: timeouts.hosts })
    await startVmByHand(zstack, none)
    await hands.heal()
  },
)
