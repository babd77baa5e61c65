// A bare majority acknowledges writes. One of its standbys loses power, and then forms a majority with the nodes that
// missed those writes. They survive only if that standby had synced them.
import { membersWith, message, othersThan, scenario } from 'haywire'
import { freezeNode, powerOff } from 'haywire/faults'

export default scenario(
  {
    title: 'A standby loses power while the other nodes are frozen in turn: no data loss',
    needs: ['power', 'freezer', 'root-shell', 'majority', 'data-disks', 'second-node'],
    systems: ['generic'],
    disruption: { failure: 'overlapping', affects: 'several' },
  },
  async t => {
    const primary = await t.primary()
    const members = membersWith(primary, t)
    const [standby, ...rest] = othersThan(primary, t.cluster)
    const others = rest.filter(node => members.includes(node))
    const lagging = others.slice(Math.floor(members.length / 2) - 1)
    const current = [primary, ...others.filter(node => !lagging.includes(node))]

    t.stage('fault')
    const firstFreezes = await Promise.all(lagging.map(node => t.cluster.inject(freezeNode(node))))
    await t.expectServed([...current, standby])
    // Count from when writes resume. If the synchronous standby is frozen, the cluster chooses another, but may record
    // that choice seconds later. Until then, it rightly refuses to fail over.
    await t.story.pause(message('step.clients-go', 'clients go on for {time}', { time: '8s' }), '8s')
    const secondFreezes = await Promise.all(current.map(node => t.cluster.inject(freezeNode(node))))
    await using powerLoss = await t.cluster.inject(powerOff(standby))
    await powerLoss.heal()
    await Promise.all(firstFreezes.map(fault => fault.heal()))
    t.stage('observe')
    const running = [standby, ...rest.filter(node => !current.includes(node))]
    if (t.mustServe(running)) await t.expectServed(running)

    t.stage('heal')
    await Promise.all(secondFreezes.map(fault => fault.heal()))
  },
)
