// The management VM is live-migrated twenty times. Each migration is measured from the client's side.
import { message, scenario } from 'haywire'
import { moveVm } from 'haywire/zstack'

const moves = 20

export default scenario(
  {
    system: 'zstack',
    title: 'Repeated live migrations of the management VM: no outage',
    disruption: { failure: 'graceful-stop' },
    checks: ['no-maintenance-outage'],
    exemptions: [
      {
        checks: ['no-sporadic-read-errors', 'no-sporadic-write-errors', 'console-answers-in-time'],
        during: 'fault',
        why: message('exemption.migration', 'a live migration pauses the management VM and loads its nodes'),
      },
    ],
    changes: [{ fact: '^date-header: clock$', why: "each migration stops the VM's clock for a moment" }],
    covers: ['ZST-36', 'ZST-83'],
    long: true,
  },
  async t => {
    const { zstack, cluster } = t
    const { timeouts } = zstack
    const first = cluster.nodes.indexOf(await zstack.primary())
    const nodeAfter = (count: number) => cluster.nodes[(first + count) % cluster.nodes.length]

    t.stage('fault')
    const [primary, to, on] = [nodeAfter(0), nodeAfter(1), nodeAfter(2)]
    if (primary && to) await moveVm(zstack, primary, { to, by: 'name', on, rows: ['ZST-36', 'ZST-83'] })
    for (let move = 1; move < moves; move += 1) {
      const [from, to] = [nodeAfter(move), nodeAfter(move + 1)]
      if (from && to) await moveVm(zstack, from, { to, by: 'address', rows: ['ZST-36'] })
    }
    t.stage('settle')
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-after-last-move', 'the VM accepts new zones after the last migration'),
      { rows: ['ZST-36'] },
    )
    await zstack.expectHostsConnected({ within: timeouts.hosts })
  },
)
