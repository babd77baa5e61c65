// What the GUI, consoles, databases and network report about an SSM cluster, for the check that they agree.
import type { ScenarioView } from '../../../check.ts'
import {
  evidenceOf,
  lacks,
  nodesOf,
  memoized,
  targetNodes,
  type ProbeReading,
} from '../../../checks/analysis/evidence.ts'
import { ended, faultFreePeriods, faultsOf } from '../../../checks/analysis/faults.ts'
import { finding } from '../../../checks/analysis/findings.ts'
import { limitOf } from '../../../checks/analysis/format.ts'
import { outOfReach, observationWindowOf, type TimeWindow } from '../../../checks/analysis/windows.ts'
import {
  missingPageLoads,
  missingSamples,
  viewOf,
  within,
  type View,
  type ViewsFacts,
} from '../../../checks/status/consistent-status.ts'
import {
  databasesOf,
  gapMs,
  haPagesOf,
  consolesOf,
  receiving,
  streaming,
  vipAnswersOf,
  vipClaimsOf,
  waitedFor,
  whyNoHaPages,
  type Sql,
} from './readings.ts'
import { marks } from '../facts/values.ts'

/** How long a source's last sample stays valid: a few periods of its probe. */
const meantMs = { gui: 10_000, console: 15_000, sql: 2500, 'vip-https': 2000, 'vip-arp': 5000 } as const

export const views: ViewsFacts = {
  statement:
    'The GUI, consoles, SQL and network never disagree for longer than the limit on which server is active, ' +
    "whether the cluster is healthy, and whether the standby has all acknowledged writes on the active server's " +
    'timeline.',
  agreed: 'all views that were read agree on the active server, cluster health and replication',
  bounds: ['convergenceMs'],
  // If the page is ruled out, the consoles are still compared with each other and with the network.
  applies: view =>
    whyNoHaPages(view) !== undefined
      ? evidenceOf(view).samples.has('console')
      : ['gui', 'console', 'sql'].filter(probe => evidenceOf(view).samples.has(probe)).length > 1,
  questions(view) {
    const { nodes, gui, consoles, sql, wire, arp } = surfacesOf(view)
    const active: View[] = [
      viewOf('the GUI', gui.readings, meantMs.gui, ({ active }) => active),
      ...consoles.map(({ node, readings }) =>
        viewOf(`the console of ${node}`, readings, meantMs.console, ({ role }) => (role === 'master' ? node : null)),
      ),
      ...sql.map(({ node, readings }) =>
        viewOf(`the database of ${node}`, readings, meantMs.sql, ({ inRecovery }) => (inRecovery ? null : node)),
      ),
      ...wire.map(({ surface, readings }) =>
        viewOf(surface, readings, meantMs['vip-https'], ({ ok, server }) => (ok ? server : null)),
      ),
      viewOf('ARP for the VIP', arp.readings, meantMs['vip-arp'], ({ owner, known }) => (known ? owner : null)),
    ]
    const health: View[] = [
      viewOf('the GUI', gui.readings, meantMs.gui, ({ cluster }) => (cluster === 'Normal' ? 'healthy' : 'degraded')),
      ...consoles.map(({ node, readings }) =>
        viewOf(`the console of ${node}`, readings, meantMs.console, ({ role, streaming, unread }) =>
          role === 'master' && !unread ? (streaming ? 'healthy' : 'degraded') : null,
        ),
      ),
      // A receiver may be waiting for a dead sender, so only its absence proves anything.
      ...sql.map(({ node, readings }) =>
        viewOf(`the database of ${node}`, readings, meantMs.sql, value =>
          value.inRecovery ? (value.receiver ? null : 'degraded') : streaming(value) ? 'healthy' : 'degraded',
        ),
      ),
    ]
    const roles = nodes.map((node, index): View[] => [
      viewOf(`the console of ${node}`, consoles[index]?.readings ?? [], meantMs.console, ({ role }) =>
        role === 'master' ? 'primary' : role === 'slave' ? 'standby' : null,
      ),
      viewOf(`the database of ${node}`, sql[index]?.readings ?? [], meantMs.sql, ({ inRecovery }) =>
        inRecovery ? 'standby' : 'primary',
      ),
    ])
    // A standby keeps naming its old source during a fault and until it has rejoined. At other times it must be right.
    const rejoinMs = limitOf(view, 'convergenceMs')?.limit ?? 0
    const calm = faultFreePeriods(view, observationWindowOf(view).to).map(({ from, to }) => ({
      from: from === undefined ? -Infinity : from + rejoinMs,
      to,
    }))
    const follows = nodes.map((node, index): View[] => [
      within(
        calm,
        viewOf(`the console of ${node}`, consoles[index]?.readings ?? [], meantMs.console, ({ role, peer }) =>
          role === 'slave' && peer !== null ? `follows ${peer}` : null,
        ),
      ),
      within(
        calm,
        viewOf(`the database of ${node}`, sql[index]?.readings ?? [], meantMs.sql, value =>
          value.inRecovery ? senderOf(view, value) : null,
        ),
      ),
    ])
    // Normal, or a streaming standby on the console, also implies synchronous replication on a single timeline.
    const waits: View[] = [
      viewOf('the GUI', gui.readings, meantMs.gui, ({ cluster }) => (cluster === 'Normal' ? 'they do' : null)),
      ...sql.map(({ node, readings }) =>
        viewOf(`the database of ${node}`, readings, meantMs.sql, value =>
          value.inRecovery || !streaming(value) ? null : waitedFor(value) ? 'they do' : 'they do not',
        ),
      ),
    ]
    const timelines: View[] = [
      viewOf('the GUI', gui.readings, meantMs.gui, ({ cluster }) => (cluster === 'Normal' ? 'one' : null)),
      ...consoles.map(({ node, readings }) =>
        viewOf(`the console of ${node}`, readings, meantMs.console, ({ role, streaming }) =>
          role === 'master' && streaming ? 'one' : null,
        ),
      ),
      timelinesOf(sql),
    ]

    return [
      { what: 'which server is active', views: active },
      { what: 'whether the cluster is healthy', views: health },
      ...roles.map((views, index) => ({ what: `the role of ${nodes[index]}`, views })),
      ...follows.map((views, index) => ({ what: `which server ${nodes[index]} follows`, views })),
      { what: 'whether commits wait for the standby', views: waits },
      { what: 'which timelines the databases are on', views: timelines },
    ]
  },
  missing(view, limit) {
    const { nodes, gui, consoles, sql, wire, arp } = surfacesOf(view)
    const readsGui = whyNoHaPages(view) === undefined
    const spoke = wire.some(({ readings }) => readings.some(({ value }) => value !== undefined))
    return [
      ...[gui, arp, ...consoles, ...sql, ...wire].flatMap(({ odd }) => odd),
      ...(readsGui ? missingSamples(view, 'the GUI', gui.readings.filter(isUnderstood), gapMs.gui) : []),
      ...consoles.flatMap(({ node, readings }) =>
        missingSamples(view, `the console of ${node}`, readings.filter(isUnderstood), gapMs.console, [
          ...outOfReach(view, node, readings),
          ...whileFaulted(view, node),
        ]),
      ),
      ...(lacks(view, 'sql') ? [] : sql).flatMap(({ node, readings }) =>
        missingSamples(view, `the database of ${node}`, readings, gapMs.sql, outOfReach(view, node, readings)),
      ),
      ...(spoke ? [] : [finding('there is no HTTPS response from the VIP')]),
      ...(readsGui ? wire.slice(0, 1) : []).flatMap(({ readings }) =>
        missingPageLoads(gui.readings, readings, {
          door: 'the VIP',
          watch: observationWindowOf(view),
          limitMs: limit.limit + gapMs.gui,
        }),
      ),
      ...(nodes.length < 2 ? [finding('views of at least two nodes are needed')] : []),
    ]
  },
}

function isUnderstood({ value }: ProbeReading<{ unread?: string }>): boolean {
  return value?.unread !== marks.unreadable
}

/** A console whose database hangs prints an error in place of its role. */
function whileFaulted(view: ScenarioView, node: string): TimeWindow[] {
  return faultsOf(view).flatMap(fault => (fault.node === node ? { from: fault.began, to: ended(fault) } : []))
}

const surfacesOf = memoized(view => {
  const nodes = nodesOf(view)
  return {
    nodes,
    gui: haPagesOf(view),
    consoles: consolesOf(view),
    sql: databasesOf(view),
    wire: vipAnswersOf(view).map(({ from, ...answers }) => ({ surface: `HTTPS from ${from}`, ...answers })),
    arp: vipClaimsOf(view),
  }
})

/** The node that the receiver is connected to; `null` if the address is not in the target. */
function senderOf(view: ScenarioView, value: Sql): string | null {
  if (!receiving(value)) return 'follows no server'
  const sender = targetNodes(view).find(({ addresses }) =>
    Object.values(addresses).includes(value.receiver?.senderHost ?? ''),
  )
  return sender ? `follows ${sender.name}` : null
}

/** Compares the timeline that one database writes with the one the other receives, using each one's latest sample. */
function timelinesOf(sql: { node: string; readings: ProbeReading<Sql>[] }[]): View {
  const last = new Map<string, ProbeReading<Sql>>()
  const samples = sql
    .flatMap(({ node, readings }) => readings.map(reading => ({ node, reading })))
    .sort((a, b) => a.reading.t - b.reading.t)
    .map(({ node, reading }) => {
      last.set(node, reading)
      const fresh = [...last].filter(([, { end }]) => reading.t - end <= meantMs.sql)
      const [t, end] = [
        Math.min(...fresh.map(([, other]) => other.t)),
        Math.max(...fresh.map(([, other]) => other.end)),
      ]
      return { t, end, says: together(fresh.flatMap(([name, { value }]) => (value ? [{ name, value }] : []))) }
    })
  return { surface: 'the databases', limitMs: meantMs.sql, looks: samples }
}

function together(databases: { name: string; value: Sql }[]): string | null {
  const known = databases.filter(({ value }) => value.timeline !== null)
  if (!known.some(({ value }) => value.inRecovery) || !known.some(({ value }) => !value.inRecovery)) return null
  const timelines = new Set(known.map(({ value }) => value.timeline))
  return timelines.size === 1
    ? 'one'
    : known
        .map(({ name, value }) => `${value.timeline} (${name})`)
        .sort()
        .join(' and ')
}
