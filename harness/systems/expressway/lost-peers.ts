// Some peers and the others lose each other: all that run serve on and say what is wrong. When they meet again the
// primary has the last word.
import type { ClusterNode } from '../../cluster.ts'
import { milliseconds, type Duration } from '../../time/duration.ts'
import type { Fault } from '../../fault.ts'
import { hasRoot } from '../../faults/cut/ports.ts'
import { listed, message } from '../../message.ts'
import type { Need } from '../../needs.ts'
import type { ChecksAndLimits } from '../released-names.ts'
import { expectOutOfTouch } from './clustering-shown.ts'
import { expectSipEndpointsElsewhere, expectToServe } from './sip-endpoints-expected.ts'
import { expectFollowing } from './following.ts'
import { expectLogged, logsFrom } from './logged.ts'
import { followingAlarms, lostPeerAlarms } from './peers.ts'
import { expresswayScenario, type ExpresswayScenario } from './scenario.ts'

/** Some tenths of a second lie between them; either may be the first. */
const lostPeerLines = [
  /Event="Alarm Raised" Id="20006" UUID="0f96695e-d954-4f6f-85c1-2ef1eae6f764".*The database is unable to replicate/,
  /Event="Alarm Raised" Id="20004" UUID="3bca6888-f622-11df-93be-07cc953d7b99".*unable to communicate with one or more/,
]
/** What the database notes of a lost peer, in that order. */
const lostDatabaseLines = [
  /Detail="Processed mnesia_down event from accessible node"/,
  /Detail="Inconsistent Database" Context="from mnesia system - mnesia down"/,
  /Detail="Connecting database on mnesia running_partitioned_network event"/,
  /Detail="Ready to perform node connection transaction"/,
  /Detail="Running node connection transaction"/,
  /Detail="Failed connecting to node"/,
]

interface LostPeers extends Pick<ChecksAndLimits, 'checks' | 'promises'> {
  title: string
  /** what the alarms prove, besides the rows that each of these scenarios does */
  rows: string[]
  /** of the primary and the others, in their order; the first of the others unless given */
  lost?: (primary: ClusterNode, others: ClusterNode[]) => ClusterNode[]
  fault: (node: ClusterNode, others: ClusterNode[]) => Fault
  /** The lost ones run on: they miss the others, too, and can be changed. */
  runOn?: true
  cutsCalls?: true
  /** how long they stay away, at least */
  away?: Duration
  smoke?: true
  needs: Need[]
}

/** Builds a scenario in which some peers lose contact with the others, keep serving and raise alarms. */
export function lostPeers(
  id: `expressway/${string}`,
  {
    rows,
    lost: choose = (_primary, others) => others.slice(0, 1),
    fault,
    runOn,
    away,
    checks = [],
    needs,
    ...definition
  }: LostPeers,
): ExpresswayScenario {
  return expresswayScenario(
    id,
    {
      ...definition,
      covers: [
        ...new Set([
          ...rows,
          'EXP-32',
          'EXP-33',
          ...(away ? ['EXP-57', 'EXP-81'] : []),
          'EXP-58',
          ...(runOn ? [] : ['EXP-66']),
        ]),
      ],
      checks: [...checks, ...(runOn ? [] : ['console-as-documented'])],
      // Where endpoints may be registered it is seen where they go.
      ...(runOn ? {} : { uses: ['sip'] }),
      limit: '30min',
      needs: ['second-peer', ...needs],
    },
    async expressway => {
      const { cluster, story, timeouts } = expressway
      const { primary, others } = await expressway.roles()
      const lost = choose(primary, others)
      const running = cluster.nodes.filter(node => runOn || !lost.includes(node))

      story.stage('steady')
      await expressway.expectAlarms(cluster.nodes, [])
      const before = await expressway.change(primary, 'before')
      const removed = await expressway.change(primary, 'removed-meanwhile')
      // What a peer has it must keep through the loss.
      await expressway.expectToHave(others, [before, removed], { rows: ['EXP-33'] })
      // Only the log of a peer that disconnected is documented.
      const logsOf = (log: 'event' | 'developer' | 'network') =>
        Promise.all(runOn ? [] : running.map(node => logsFrom(expressway, node, log)))
      const logs = await logsOf('event')
      const databaseLogs = hasRoot(cluster.target) ? await logsOf('developer') : []
      const networkLogs = away && hasRoot(cluster.target) ? await logsOf('network') : []
      // What it had no time to be overwritten in, it must not bring back.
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
              rows,
              within: timeouts.alarms,
            }),
          ),
        ),
      )
      for (const log of databaseLogs)
        await expectLogged(expressway, log, lostDatabaseLines, {
          what: message('step.what-became-of-lost-peer', 'what became of the lost peer'),
          rows,
          within: timeouts.whole,
        })
      const isLed = running.includes(primary)
      const changes = [before, isLed ? await expressway.change(primary, 'meanwhile') : removed]
      if (isLed) await expressway.withdraw(primary, removed)
      // What nobody may have in the end. One that has no primary keeps what it is told until it has one again.
      const alone = running.find(node => node !== primary)
      const own = [
        ...uncopied,
        ...(isLed ? [removed] : []),
        ...(alone ? [await expressway.change(alone, 'on-a-subordinate')] : []),
      ]
      if (!runOn) await expectSipEndpointsElsewhere(expressway, lost, running)
      // Gatekeepers may still hear each other: a console goes by them.
      const left = running.filter(node => !lost.includes(node))
      await expectOutOfTouch(expressway, left, lost, { rows, ...(runOn ? { by: ['page'] } : {}) })
      // Now that they know of the loss.
      if (!runOn) await expectToServe(expressway, left)
      if (away) {
        const values = { nodes: listed(lost), time: away }
        const title =
          lost.length > 1
            ? message('step.stay-away', '{nodes} stay away for {time}', values)
            : message('step.stays-away', '{nodes} stays away for {time}', values)
        await story.step(title, () => Promise.all(losses.map(loss => loss.hold(away, story.signal))))
        // It is asked again after 10 s, and given up after 15.5 s.
        for (const log of logs)
          await expectLogged(
            expressway,
            log,
            [
              /Event="External Server Communications Failure" Reason="gatekeeper timed out" Service="NeighbourGatekeeper"/,
            ],
            {
              what: message('step.that-lost-gatekeeper-timed-out', 'that the lost gatekeeper timed out'),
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
              what: message('step.that-it-was-asked-again-before', 'that it was asked again before'),
              rows: ['EXP-81'],
              within: timeouts.silence,
            },
          )
      }

      if (first && more.length > 0 && !runOn) {
        story.stage('heal')
        await losses[0]?.heal()
        await expressway.answers(first)
        await story.step(
          message('step.return-has-time-to-be-noticed', 'the return of {node} has time to be noticed', { node: first }),
          () => expressway.wait(timeouts.notice),
        )
        story.stage('observe')
        // Another one is still away.
        await expressway.expectAlarms(running, lostPeerAlarms, { besides: followingAlarms, rows })
      }

      story.stage('heal')
      await Promise.all(losses.map(loss => loss.heal()))
      story.stage('settle')
      await expressway.answers(lost)
      // Before the next copy could bring it.
      if (!runOn) {
        await expressway.expectToHave(lost, before, { within: `${milliseconds(timeouts.copy) / 3}ms` })
        await expectToServe(expressway, lost)
      }
      await expectFollowing(expressway, primary, { changes, own })
    },
  )
}
