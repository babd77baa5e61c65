// Cisco's own demonstration: HA is stopped and started on one server, then on the other. The service fails over and
// back with no data loss.
import { scenario, type ClusterNode } from 'haywire'
import {
  degradedPage,
  documentedInformation as systemInformation,
  haStop,
  ifChecked,
  masterAlone,
  masterCaughtUp,
  normalPage,
  pcsdOf,
  replayLocation,
  slaveOf,
  stopped,
  writeStall,
  type HaStatus,
  type Partially,
  type Ssm,
} from 'haywire/ssm'

const tiles = [
  'Access Management',
  'Security',
  'Accounts',
  'Settings',
  'API Toolkit',
  'Support Center',
  'High Availability Status',
  'Synchronization',
  'Network',
  'Users',
]
const stopping = ['Stopping Cluster (pacemaker)', 'Stopping Cluster (corosync)']
const starting = ['Starting Cluster (corosync)', 'Starting Cluster (pacemaker)']

export default scenario(
  {
    system: 'ssm',
    title: 'Failover and failback by stopping and starting HA: no data loss',
    disruption: { failure: 'graceful-stop' },
    checks: ['accounts-as-documented', 'vip-announced-after-takeover', 'commands-return-when-done'],
    limits: { writeStallMs: writeStall },
    covers: [
      'SSM-02',
      'SSM-03',
      'SSM-04',
      'SSM-05',
      'SSM-08',
      'SSM-09',
      'SSM-10',
      'SSM-11',
      'SSM-12',
      'SSM-13',
      'SSM-14',
      'SSM-15',
      'SSM-16',
      'SSM-17',
      'SSM-19',
      'SSM-20',
      'SSM-21',
      'SSM-22',
      'SSM-23',
      'SSM-24',
      'SSM-25',
      'SSM-26',
      'SSM-27',
      'SSM-28',
      'SSM-29',
      'SSM-30',
      'SSM-31',
    ],
    timeout: '8min',
    smoke: true,
  },
  async t => {
    const { ssm, cluster } = t
    const first = await ssm.active()
    const second = cluster.otherThan(first)

    t.stage('steady')
    await ssm.expectStatus(first, masterCaughtUp(second), { within: ssm.timeouts.page, rows: ['SSM-08', 'SSM-10'] })
    await ssm.expectStatus(second, slaveOf(first), { rows: ['SSM-09'] })
    await ssm.expectPage(
      { ...normalPage(cluster, first), tabs: ['Host', 'Event Logs'] },
      { rows: ['SSM-02', 'SSM-03'] },
    )
    await ssm.expectPage({ systemInformation }, { rows: ['SSM-04'] })
    await ssm.expectWorkspace({ title: 'Smart Software Manager On-Prem', tiles }, { rows: ['SSM-05'] })

    const deletedAlone = `TEST 2 ${ssm.unique}`
    if (ssm.mayMakeAccounts) await ssm.createAccount({ name: deletedAlone, virtualAccount: 'TEST123' })

    t.stage('fault')
    const failover = await cluster.inject(haStop(first))
    await ssm.expectDocumented(first, 'ha_cluster_stop', failover.said, { says: stopping, rows: ['SSM-11'] })
    const early = await ssm.statusNow(second)
    await observeHandover(ssm, first, second, {
      vip: ['SSM-12'],
      page: ['SSM-13', 'SSM-14'],
      stopped: ['SSM-15'],
      master: [],
    })
    const promoted = await ssm.expectStatus(second, withLocation(masterAlone(first), replayLocation))
    await ssm.expectMasterDespite(second, early)

    // The first server must pick up this deletion when it rejoins.
    if (ssm.mayMakeAccounts) await ssm.deleteAccount(deletedAlone)

    t.stage('heal')
    await failover.heal()
    await expectStarted(ssm, first, failover.saidAtHeal, ['SSM-20'])
    t.stage('settle')
    await ssm.expectStatus(first, slaveOf(second), { within: ssm.timeouts.rejoin, rows: ['SSM-21'] })
    await ssm.expectStatus(second, withLocation(masterCaughtUp(first), locationIn(promoted)), {
      within: ssm.timeouts.rejoin,
      rows: ['SSM-22'],
    })
    await ssm.expectPage(
      { ...normalPage(cluster, second), systemInformation },
      { within: ssm.timeouts.view, rows: ['SSM-04', 'SSM-23'] },
    )

    t.stage('observe')
    const [account, deleted] = [`TEST ${ssm.unique}`, `TEST 3 ${ssm.unique}`]
    if (ssm.mayMakeAccounts) {
      await ssm.createAccount({ name: account, virtualAccount: 'TEST123' })
      await ssm.expectAccount(account, 'Active', { rows: ['SSM-24'] })
      await ssm.createAccount({ name: deleted, virtualAccount: 'TEST123' })
      await ssm.deleteAccount(deleted)
      await ssm.expectAccount(deleted, 'not listed')
    }
    await ssm.expectNoGui(first, { for: '2s', rows: ['SSM-25'] })
    await ssm.expectNetwork(
      {
        interface: /^\S+$/,
        state: 'Connected',
        link: 'View Interface',
        tabs: ['General', 'Network Interface', 'Proxy'],
      },
      { rows: ['SSM-19'] },
    )
    const ended = await ssm.logInAndOut()
    await ssm.expectLoggedOut(ended)
    const events = await ssm.events()

    t.stage('fault')
    const fallback = await cluster.inject(haStop(second))
    await ssm.expectDocumented(second, 'ha_cluster_stop', fallback.said, { says: stopping, rows: ['SSM-26'] })
    await observeHandover(ssm, second, first, {
      vip: ['SSM-26', 'SSM-29'],
      page: ['SSM-27'],
      stopped: [],
      master: [],
    })
    if (ssm.mayMakeAccounts) {
      await ssm.expectAccount(account, 'Active', { rows: ['SSM-28'] })
      await ssm.expectAccount(deleted, 'not listed')
      await ssm.expectAccount(deletedAlone, 'not listed')
    }
    await ssm.expectLoggedOut(ended)
    await ssm.expectNoStrangers()
    await ssm.expectEvents(events)

    t.stage('heal')
    await fallback.heal()
    await expectStarted(ssm, second, fallback.saidAtHeal, [])
    t.stage('settle')
    await ssm.expectStatus(first, withLocation(masterCaughtUp(second), replayLocation), {
      within: ssm.timeouts.rejoin,
      rows: ['SSM-30'],
    })
    await ssm.expectStatus(second, slaveOf(first), { within: ssm.timeouts.rejoin, rows: ['SSM-30'] })
    await ssm.expectPage(normalPage(cluster, first), { within: ssm.timeouts.view, rows: ['SSM-31'] })
  },
)

async function observeHandover(
  ssm: Ssm,
  from: ClusterNode,
  to: ClusterNode,
  rows: Record<'vip' | 'page' | 'stopped' | 'master', string[]>,
): Promise<void> {
  ssm.story.stage('observe')
  await ssm.expectVipServedBy(to, { within: ssm.timeouts.handover, rows: rows.vip })
  await ssm.expectNoGui(from, { rows: rows.vip })
  await ssm.expectPage(degradedPage(ssm.cluster, to), { within: ssm.timeouts.view, rows: rows.page })
  await ssm.expectStatus(from, stopped, { rows: rows.stopped })
  await ssm.expectStatus(
    to,
    { ...masterAlone(from), pcsd: pcsdOf(ssm.cluster) },
    { within: ssm.timeouts.handover, rows: rows.master },
  )
  await ssm.expectLogIn({ within: ssm.timeouts.page, rows: rows.vip })
}

/** Newer releases print a single line, which does not show the order. */
function expectStarted(ssm: Ssm, node: ClusterNode, said: string, rows: string[]): Promise<void> {
  const documented = /pacemaker/i.test(said) ? { says: starting, rows } : { says: ['Starting Cluster'] }
  return ssm.expectDocumented(node, 'ha_cluster_start', said, documented)
}

function locationIn(status: HaStatus | undefined): string | RegExp {
  return ifChecked(() => status?.replication?.replayLocation) ?? replayLocation
}

/** A promoted standby keeps showing the last location it replayed for as long as it is master (SSM-22). */
function withLocation(expected: Partially<HaStatus>, location: string | RegExp): Partially<HaStatus> {
  return { ...expected, replication: { ...expected.replication, replayLocation: location } }
}
