// The heartbeat network fails in each possible way: packets dropped, packets rejected, one-way partition, link down,
// card removed. The servers see different errors, but clients must see no difference.
import { message, nested, scenario, type NodeLike } from 'haywire'
import { everyPartition, linkDown } from 'haywire/faults'
import { hasRoot, isolatedPage, masterAlone, masterOf, normalPage } from 'haywire/ssm'

export default scenario(
  {
    system: 'ssm',
    title:
      'Heartbeat network partitioned in each way: the active server keeps serving, the standby catches up afterwards',
    needs: ['firewall'],
    uses: ['network-cards'],
    disruption: { failure: 'partition', affects: 'standby' },
    checks: ['no-automatic-failback'],
    expectedLines: [
      {
        program: 'postgres',
        pattern: '^FATAL:  no pg_hba.conf entry for replication connection from host ',
        why:
          'while its heartbeat link is down, the standby opens a connection from its public address; when the link ' +
          'returns, that connection arrives over it, and the active server correctly refuses it',
      },
    ],
    long: true,
  },
  async t => {
    const { ssm, cluster } = t
    const active = await ssm.active()
    const standby = cluster.otherThan(active)
    const cuts = {
      ...everyPartition(cluster, ['heartbeat']),
      // Disabling a switch port also takes the link down.
      ...(hasRoot(cluster.target) && (await ssm.comesBackFromLinkDown(standby))
        ? { [message('fault.cut-link-down', 'link down')]: (node: NodeLike) => linkDown(node, 'heartbeat') }
        : {}),
    }

    for (const [how, cutOf] of Object.entries(cuts)) {
      t.stage('steady')
      await ssm.expectStatus(active, masterOf(standby))
      await ssm.expectPage(normalPage(cluster, active), { within: ssm.timeouts.view })
      await ssm.expectHealthy(active)

      const cut = await cluster.inject(cutOf(standby))
      await ssm.expectPage(isolatedPage(active, standby), { within: ssm.timeouts.view })
      await ssm.expectStatus(active, masterAlone(standby), { within: ssm.timeouts.page })
      await ssm.expectAcknowledged(
        message(
          'step.accounts-acknowledged-without-standby-how',
          'accounts are acknowledged without the standby ({how})',
          { how: nested(how) },
        ),
        {
          within: ssm.timeouts.writing,
        },
      )

      await cut.heal()
      await ssm.expectFollows(standby, active)
    }
  },
)
