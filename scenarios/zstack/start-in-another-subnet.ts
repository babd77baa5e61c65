// The nodes are in different subnets, and the management VM has an address for each. Nothing moves the VM back to the
// address in the target file, so this scenario runs last.
import { powerOff } from 'haywire/faults'
import { currentConfiguration, expectServedFrom, hostLate, outage, plainScenario, vmAddresses } from 'haywire/zstack'

export default plainScenario(
  'zstack/start-in-another-subnet',
  {
    title:
      "Management VM's node loses power: the VM starts in another subnet, at the address configured for its new node",
    destroys: 'for good',
    covers: ['ZST-21'],
    checks: ['console-as-documented', 'gui-as-documented', 'every-fault-proven-and-healed'],
    limits: { outageMs: outage, hostLateMs: hostLate },
    limit: '8min',
    needs: ['power', 'address-per-node', 'zsha-configuration'],
  },
  async zstack => {
    const { cluster, story, timeouts } = zstack
    const first = await zstack.primary()

    story.stage('steady')
    const addresses = await vmAddresses(zstack, await currentConfiguration(zstack, first), first)

    story.stage('fault')
    await using loss = await cluster.inject(powerOff(first))
    story.stage('observe')
    const second = await zstack.expectMovedFrom(first)
    await expectServedFrom(zstack, second, addresses, { rows: ['ZST-21'] })

    story.stage('heal')
    await loss.heal()
    story.stage('settle')
    await zstack.expectHealthy(second, { within: timeouts.rejoined })
  },
)
