// The heartbeat network is lost in every way a network can be lost: silently, refused, half, with the link, with the
// network card. They differ for whoever sends; for a client they must not.
import { message, nested, type NodeLike } from 'haywire'
import { everyCut, linkDown } from 'haywire/faults'
import { cutOffPage, hasRoot, masterAlone, masterOf, normalPage, standbyScenario } from 'haywire/ssm'

export default standbyScenario(
  'ssm/heartbeat-cuts',
  {
    title:
      'However the heartbeat network is lost, the active server goes on serving, and the standby catches up when it is back',
    long: true,
    checks: ['views-agree', 'no-write-refused-in-service'],
    limit: '10min',
    needs: ['firewall'],
    uses: ['workload', 'recorder', 'network-cards'],
    expectedLines: [
      {
        program: 'postgres',
        pattern: '^FATAL:  no pg_hba.conf entry for replication connection from host ',
        why: 'while its heartbeat link is down, the standby begins a connection from its public address; once the link is up, that goes over it after all, and the active server refuses it, as it should',
      },
    ],
  },
  async (ssm, { active, standby }) => {
    const { cluster, story } = ssm
    const cuts = {
      ...everyCut(cluster, ['heartbeat']),
      // A port that is cut takes the link down as well.
      ...(hasRoot(cluster.target) && (await ssm.comesBackFromLinkDown(standby))
        ? { [message('fault.cut-link-down', 'link down')]: (node: NodeLike) => linkDown(node, 'heartbeat') }
        : {}),
    }

    for (const [how, cutOf] of Object.entries(cuts)) {
      story.stage('steady')
      await ssm.expectStatus(active, masterOf(standby))
      await ssm.expectPage(normalPage(cluster, active), { within: ssm.patience.view })
      await ssm.expectWhole(active)

      story.stage('fault')
      const cut = await cluster.inject(cutOf(standby))
      story.stage('observe')
      await ssm.expectPage(cutOffPage(active, standby), { within: ssm.patience.view })
      await ssm.expectStatus(active, masterAlone(standby), { within: ssm.patience.page })
      await ssm.expectAcknowledged(
        message(
          'step.accounts-acknowledged-without-standby-how',
          'accounts are acknowledged without the standby ({how})',
          { how: nested(how) },
        ),
        {
          within: ssm.patience.writing,
        },
      )

      story.stage('heal')
      await cut.heal()
      story.stage('settle')
      await ssm.expectFollows(standby, active)
    }
  },
)
