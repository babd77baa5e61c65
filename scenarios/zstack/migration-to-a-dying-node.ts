// The destination node loses power during a live migration. The management VM must keep running on the source node.
import { message, scenario } from 'haywire'
import { powerOff } from 'haywire/faults'
import { beginToMove, expectStays } from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title: 'Power loss on the destination during a live migration: the management VM stays and keeps serving',
    needs: ['power'],
    disruption: { failure: 'node-loss', affects: 'standby', primary: 'may-move', checkSurvivors: false },
    checks: ['no-maintenance-outage'],
    exemptions: [
      {
        checks: ['no-sporadic-read-errors', 'no-sporadic-write-errors', 'console-answers-in-time'],
        during: 'fault',
        why: message('exemption.migration', 'a live migration pauses the management VM and loads its nodes'),
      },
    ],
    covers: ['ZST-40'],
    timeout: '6min',
  },
  async t => {
    const { zstack, cluster } = t
    const { timeouts } = zstack
    const primary = await zstack.primary()
    const [, dying] = zstack.othersThan(primary)

    t.stage('fault')
    const moving = await beginToMove(zstack, primary, dying)
    await using loss = await cluster.inject(powerOff(dying))
    t.stage('observe')
    await expectStays(zstack, primary, moving)
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-by-vm-where-it', 'the VM accepts new zones on the same node'),
      { rows: ['ZST-40'] },
    )

    t.stage('heal')
    await loss.heal()
    t.stage('settle')
    await zstack.expectHealthy(primary, { by: dying, within: timeouts.rejoined })
    await zstack.expectHostsConnected({ within: timeouts.hosts })
  },
)
