// Forms a cluster from new machines by Cisco's procedure: first a cluster of one, then one more peer at a time, up to
// six.
import { message, scenario, type ClusterNode } from 'haywire'
import {
  addressFields,
  backUp,
  expectCapacity,
  expectClusteringPage,
  expectGreen,
  expectNotSaved,
  expectSameFields,
  expectState,
  restart,
  restartAlarm,
  restartByPage,
  restore,
  save,
} from 'haywire/expressway'

export default scenario(
  {
    system: 'expressway',
    title: 'Cluster formed from new machines: up to six peers join one by one, each with a single restart',
    needs: ['alone', 'second-peer', 'peers-by-name'],
    disruption: 'procedure',
    checks: ['gui-as-documented', 'console-as-documented', 'alarms-as-documented', 'configuration-follows-the-primary'],
    covers: [
      'EXP-01',
      'EXP-02',
      'EXP-03',
      'EXP-16',
      'EXP-21',
      'EXP-22',
      'EXP-23',
      'EXP-25',
      'EXP-26',
      'EXP-27',
      'EXP-28',
      'EXP-29',
      'EXP-30',
    ],
    timeout: '180min',
    destroys: 'for good',
    long: true,
  },
  async t => {
    const { expressway, cluster, story } = t
    const { timeouts } = expressway
    const [primary, ...others] = cluster.nodes
    if (!primary) throw new Error('the target has no nodes')
    const addressOf = (node: ClusterNode): string => expressway.fullName(node)
    const common = {
      'Cluster name (FQDN for Provisioning)': expressway.fullName({ name: 'cluster' }),
      'Configuration primary': '1',
    }

    t.stage('steady')
    await expectNotSaved(expressway, primary, addressFields([primary, others[0] ?? primary].map(addressOf)), {
      what: message('step.cluster-of-two-from-none', 'a cluster of two before there is a cluster of one'),
      rows: ['EXP-23'],
    })
    await save(expressway, primary, { ...common, 'Peer 1 address': addressOf(primary) })
    await expectNotSaved(
      expressway,
      primary,
      { 'Peer 2 address': addressOf(others[0] ?? primary) },
      {
        what: message('step.second-peer-before-restart', 'a second peer before the restart'),
        rows: ['EXP-23'],
      },
    )
    await restartByPage(expressway, primary, 'Restart', { rows: ['EXP-22'] })
    await expectState(expressway, primary, addressOf(primary), /^This system/, { rows: ['EXP-22'] })
    await expectCapacity(expressway, { peers: [primary], rows: ['EXP-03'] })
    const change = await expressway.change(primary, 'in-a-cluster-of-one')
    // In a cluster of one, only the backup can bring the change back.
    const backup = await backUp(expressway, primary)
    await expressway.withdraw(primary, change)
    await restore(expressway, primary, backup)
    await expressway.expectToHave(primary, change)

    t.stage('observe')
    const joined = [primary]
    const own: string[] = []
    for (const node of others) {
      const fields = { ...common, ...addressFields([...joined, node].map(addressOf)) }
      own.push(await expressway.change(node, `before-${node.name}-joined`))
      // Save on the primary first, then on the existing peers, then on the new peer.
      await save(expressway, primary, fields)
      // The page shows Unknown only briefly.
      await expectState(expressway, primary, addressOf(node), /^(Unknown|Failed)/, { rows: ['EXP-25'] })
      for (const peer of [...joined.slice(1), node]) await save(expressway, peer, fields)
      // A peer that wrongly joins before its restart would replicate now. That takes minutes, so wait only for the
      // first.
      if (node === others[0])
        await story.pause(message('step.copy-has-time-to-come', 'wait for one replication cycle'), timeouts.copy)
      await expectState(expressway, primary, addressOf(node), /^Failed/, { rows: ['EXP-25'] })
      await expressway.expectToLack(node, change, { rows: ['EXP-25'] })
      await expressway.expectAlarms(node, ['20004', restartAlarm], {
        besides: ['20006', '20012', '20016', '20021'],
        rows: ['EXP-27'],
      })
      await restart(expressway, node)
      joined.push(node)
      await expectGreen(expressway, joined, { rows: ['EXP-28', 'EXP-30'] })
      await expectSameFields(expressway, joined)
      await expectCapacity(expressway, { peers: joined, rows: ['EXP-03'] })
      await expressway.expectToHave(node, change, { rows: ['EXP-28'] })
    }
    await expressway.expectAlarms(joined, [], { rows: [...(joined.length === 6 ? ['EXP-01'] : []), 'EXP-27'] })
    await expressway.expectToLack(joined, own, { rows: ['EXP-28'] })
    await expectClusteringPage(expressway, primary)
  },
)
