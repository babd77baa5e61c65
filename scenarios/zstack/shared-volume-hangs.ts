// The shared volume hangs under the running management VM, which then answers from memory and can store nothing.
import { message, scenario } from 'haywire'
import { sharedVolume } from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title: "Shared volume hangs on the management VM's node: zsha reports it, and the VM fails over",
    needs: ['root-shell', 'nft'],
    disruption: { failure: 'degraded' },
    checks: ['no-needless-restarts'],
    timeout: '8min',
  },
  async t => {
    const { zstack, cluster } = t
    const { timeouts } = zstack
    const hurt = await zstack.primary()

    t.stage('steady')
    await zstack.expectHealthy(hurt)

    await using failure = await cluster.inject(sharedVolume(hurt, 'hangs'))
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-by-vm-whose-volume-works', 'the VM accepts new zones on a working volume'),
    )
    const primary = await zstack.primary(zstack.othersThan(hurt))
    await zstack.expectStatus(hurt, { runsOn: [primary.name], hostIo: /^(?!done)/ })

    await failure.heal()
    await zstack.expectHealthy(primary, { by: hurt, within: timeouts.rejoined })
    await zstack.expectStaysOn(primary, { for: timeouts.takenOver })
    await zstack.expectHostsConnected({ within: timeouts.hosts })
  },
)
