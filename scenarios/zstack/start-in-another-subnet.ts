// The nodes are in different subnets, and the management VM has an address for each. Nothing moves the VM back to the
// address in the target file, so this scenario runs last.
import { scenario } from 'haywire'
import { powerOff } from 'haywire/faults'
import { currentConfiguration, expectServedFrom, hostLate, outage, vmAddresses } from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title:
      "Management VM's node loses power: the VM starts in another subnet, at the address configured for its new node",
    needs: ['power', 'address-per-node', 'zsha-configuration'],
    uses: ['recorder'],
    disruption: 'procedure',
    checks: [
      'no-split-brain',
      'business-vms-run-once',
      'console-as-documented',
      'gui-as-documented',
      'every-fault-proven-and-healed',
    ],
    limits: { outageMs: outage, hostLateMs: hostLate },
    covers: ['ZST-21'],
    timeout: '8min',
    destroys: 'for good',
  },
  async t => {
    const { zstack, cluster } = t
    const { timeouts } = zstack
    const first = await zstack.primary()

    t.stage('steady')
    const addresses = await vmAddresses(zstack, await currentConfiguration(zstack, first), first)

    await using loss = await cluster.inject(powerOff(first))
    const second = await zstack.expectMovedFrom(first)
    await expectServedFrom(zstack, second, addresses, { rows: ['ZST-21'] })

    await loss.heal()
    await zstack.expectHealthy(second, { within: timeouts.rejoined })
  },
)
