// The steps in which some peers lose contact with the others. All running peers keep serving and raise alarms, and
// the primary's configuration wins after the heal.
import type { ClusterNode } from '../../../cluster.ts'
import { milliseconds, type Duration } from '../../../time/duration.ts'
import type { Fault } from '../../../fault.ts'
import { hasRoot } from '../../../faults/network/partition/ports.ts'
import { listed, message } from '../../../message.ts'
import { expectOutOfTouch } from '../expectations/clustering-shown.ts'
import { expectSipEndpointsElsewhere, expectToServe } from '../expectations/sip-endpoints.ts'
import { expectFollowing } from '../expectations/following.ts'
import { expectLogged, logsFrom } from '../expectations/logged.ts'
import { followingAlarms, lostPeerAlarms } from '../peers.ts'
import type { Expressway } from '../expectations/expectations.ts'

/** These are logged a few tenths of a second apart, in either order. */
const lostPeerLines = [
  /Event="Alarm Raised" Id="20006" UUID="0f96695e-d954-4f6f-85c1-2ef1eae6f764".*The database is unable to replicate/,
  /Event="Alarm Raised" Id="20004" UUID="3bca6888-f622-11df-93be-07cc953d7b99".*unable to communicate with one or more/,
]
/** What the database logs when it loses a peer, in order. */
const lostDatabaseLines = [
  /Detail="Processed mnesia_down event from accessible node"/,
  /Detail="Inconsistent Database" Context="from mnesia system - mnesia down"/,
  /Detail="Connecting database on mnesia running_partitioned_network event"/,
  /Detail="Ready to perform node connection transaction"/,
  /Detail="Running node connection transaction"/,
  /Detail="Failed connecting to node"/,
]

/** The options of `losePeers()`. */
export interface PeerLoss {
  /** the requirements that the alarms prove, in addition to those that every such scenario covers */
  rows: string[]
  /** chooses the peers to lose; by default the first subordinate */
  lost?: (primary: ClusterNode, others: ClusterNode[]) => ClusterNode[]
  fault: (node: ClusterNode, others: ClusterNode[]) => Fault
  /** The lost peers keep running: they also raise alarms, and accept changes. */
  runOn?: true
  /** the minimum time for which the peers stay lost */
  away?: Duration
}

/** Makes some peers lose contact with the others, and expects the running ones to serve and raise alarms. */
export async function losePeers(
  expressway: Expressway,
  { rows, lost: choose = (_primary, others) => others.slice(0, 1), fault, runOn, away }: PeerLoss,
): Promise<void> {
  const { cluster, story, timeouts } = expressway
  const { primary, others } = await expressway.roles()
  const lost = choose(primary, others)
  const running = cluster.nodes.filter(node => runOn || !lost.includes(node))

  story.stage('steady')
  await expressway.expectAlarms(cluster.nodes, [])
  const before = await expressway.change(primary, 'before')
  const removed = await expressway.change(primary, 'removed-meanwhile')
  // A peer must keep these changes through the fault.
  await expressway.expectToHave(others, [before, removed], { rows: ['EXP-33'] })
  // Only the log of a peer that disconnected is documented.
  const logsOf = (log: 'event' | 'developer' | 'network') =>
    Promise.all(runOn ? [] : running.map(node => logsFrom(expressway, node, log)))
  const logs = await logsOf('event')
  const databaseLogs = hasRoot(cluster.target) ? await logsOf('developer') : []
  const networkLogs = away && hasRoot(cluster.target) ? await logsOf('network') : []
  // A change on the lost peer that has not been overwritten yet must not spread when it returns.
  const [first, ...more] = lost
  const uncopied = first && first !== primary ? [await expressway.change(first, 'on-the-lost-peer')] : []

  story.stage('fault')
  const losses = await Promise.all(
    lost.map(node =>
      cluster.inject(
        fault(
          node,
          cluster.nodes.filter(other => other !== node),
        ),
      ),
    ),
  )
  story.stage('observe')
  await expressway.expectAlarms(running, lostPeerAlarms, {
    besides: followingAlarms,
    rows,
    within: timeouts.alarms,
  })
  await Promise.all(
    logs.flatMap(log =>
      lostPeerLines.map(line =>
        expectLogged(expressway, log, [line], {
          what: message('step.that-peer-was-lost', 'that a peer was lost'),
          mayBeReworded: true,
          rows,
          within: timeouts.alarms,
        }),
      ),
    ),
  )
  for (const log of databaseLogs)
    await expectLogged(expressway, log, lostDatabaseLines, {
      what: message('step.what-became-of-lost-peer', 'how the database handled the lost peer'),
      mayBeReworded: true,
      rows,
      within: timeouts.healthy,
    })
  const hasPrimary = running.includes(primary)
  const changes = [before, hasPrimary ? await expressway.change(primary, 'meanwhile') : removed]
  if (hasPrimary) await expressway.withdraw(primary, removed)
  // Changes that no peer may have at the end. A subordinate keeps its own changes until it has a primary again.
  const subordinate = running.find(node => node !== primary)
  const own = [
    ...uncopied,
    ...(hasPrimary ? [removed] : []),
    ...(subordinate ? [await expressway.change(subordinate, 'on-a-subordinate')] : []),
  ]
  if (!runOn) await expectSipEndpointsElsewhere(expressway, lost, running)
  // The console shows the gatekeepers, which may still be connected.
  const left = running.filter(node => !lost.includes(node))
  await expectOutOfTouch(expressway, left, lost, { rows, ...(runOn ? { by: ['page'] } : {}) })
  // They must still serve after they have detected the loss.
  if (!runOn) await expectToServe(expressway, left)
  if (away) {
    const values = { nodes: listed(lost), time: away }
    const title =
      lost.length > 1
        ? message('step.stay-away', '{nodes} stay down for {time}', values)
        : message('step.stays-away', '{nodes} stays down for {time}', values)
    await story.step(title, () => Promise.all(losses.map(loss => loss.hold(away, story.signal))))
    // The request is retransmitted after 10 s and times out after 15.5 s.
    for (const log of logs)
      await expectLogged(
        expressway,
        log,
        [/Event="External Server Communications Failure" Reason="gatekeeper timed out" Service="NeighbourGatekeeper"/],
        {
          what: message('step.that-lost-gatekeeper-timed-out', 'that the lost peer’s gatekeeper timed out'),
          mayBeReworded: true,
          rows: ['EXP-57'],
          within: timeouts.silence,
        },
      )
    for (const log of networkLogs)
      await expectLogged(
        expressway,
        log,
        [/Sending RAS \w+ SeqNum=\d+ Retransmit=True/, /Sending RAS \w+ SeqNum=\d+ Timeout=True/],
        {
          what: message('step.that-it-was-asked-again-before', 'a retransmission before the timeout'),
          mayBeReworded: true,
          rows: ['EXP-81'],
          within: timeouts.silence,
        },
      )
  }

  if (first && more.length > 0 && !runOn) {
    story.stage('heal')
    await losses[0]?.heal()
    await expressway.answers(first)
    await story.pause(
      message('step.return-has-time-to-be-noticed', 'wait for the peers to detect that {node} is back', {
        node: first,
      }),
      timeouts.notice,
    )
    story.stage('observe')
    // Another peer is still down, so the alarms must remain.
    await expressway.expectAlarms(running, lostPeerAlarms, { besides: followingAlarms, rows })
  }

  story.stage('heal')
  await Promise.all(losses.map(loss => loss.heal()))
  story.stage('settle')
  await expressway.answers(lost)
  // Check this before the next replication could restore it.
  if (!runOn) {
    await expressway.expectToHave(lost, before, { within: `${milliseconds(timeouts.copy) / 3}ms` })
    await expectToServe(expressway, lost)
  }
  await expectFollowing(expressway, primary, { changes, own })
}
