// Checks that in fault-free periods the active server streams to the standby, the standby replays the stream, and only
// the heartbeat network carries it.
import type { Tolerance } from '../../../tolerance.ts'
import type { Check, ScenarioView } from '../../../check.ts'
import { evidenceOf, nodesOf, readingsOf, targetNodes, type ProbeReading } from '../../../checks/analysis/evidence.ts'
import { faultFreePeriods, faultsOf, sinceFault } from '../../../checks/analysis/faults.ts'
import { conclude, finding, type Finding } from '../../../checks/analysis/findings.ts'
import { atTime } from '../../../checks/analysis/format.ts'
import { observationWindowOf } from '../../../checks/analysis/windows.ts'
import { databasesOf, gapMs, readConsole, type Sql } from './readings.ts'

/** Older writes must have been replayed: a streaming standby replays minutes of WAL within a second. */
const replayedWithinMs = 5_000
/** PostgreSQL's XLOG_BLCKSZ, in bytes. */
const walPage = 8192n

const replayLag: Tolerance = {
  name: 'replay-lag',
  allows: `a standby that has not yet replayed what was written in the last ${replayedWithinMs / 1000} s`,
  reason: 'A standby replays its log after receiving it, and the two servers are sampled at different times.',
}

type Said = { node: string; t: number; sql: Sql }

export const replicationRunsFromActiveToStandby: Check = {
  name: 'replication-runs-from-active-to-standby',
  title: 'Replication from active to standby',
  topic: 'replication',
  judges: ({ failure }) => failure !== 'overlapping',
  required: 'after-recovery',
  statement:
    'Before each fault and at the end, the active server streams to the standby, which replays the stream on the ' +
    'same timeline. Replication only ever uses the heartbeat network.',
  bounds: [],
  tolerances: [replayLag],
  needs: ['sql'],
  applies: view => evidenceOf(view).samples.has('sql'),
  judge(view) {
    const nodes = nodesOf(view)
    const sql = new Map(databasesOf(view).map(({ node, ...said }) => [node, said]))
    const lastSampleEnd =
      nodes.length > 0 ? Math.min(...nodes.map(node => sql.get(node)?.readings.at(-1)?.end ?? -Infinity)) : -Infinity
    // If the history is incomplete, the scenario may not have waited for the standby yet. In that case, check only at
    // the start of each fault.
    const moments = faultFreePeriods(view, Math.max(observationWindowOf(view).to, lastSampleEnd))
      .map(({ to }) => to)
      .filter(to => !view.exempt || to >= observationWindowOf(view).from)
      .filter(to => view.end !== undefined || faultsOf(view).some(({ began }) => began === to))
    const observed = moments.map(moment => {
      const { said, missing } = latestSamples(
        view,
        moment,
        nodes.map(node => ({ node, readings: sql.get(node)?.readings ?? [] })),
      )
      return { moment, said, missing, replayed: missing.length > 0 ? undefined : replay(view, said, moment, sql) }
    })
    const networks = new Set(targetNodes(view).flatMap(({ addresses }) => Object.keys(addresses)))
    return conclude({
      tolerated: [observed.some(({ replayed }) => replayed?.lags) && replayLag],
      broken: [
        ...observed.flatMap(({ moment, said, missing }) =>
          missing.length > 0 || said.length < 2 || wasJustRight(view, said) ? [] : direction(view, said, moment),
        ),
        ...observed.flatMap(({ replayed }) => replayed?.broken ?? []),
        ...wrongNetworks(view, sql),
      ],
      missing: [
        ...[...sql.values()].flatMap(({ odd }) => odd),
        ...observed.flatMap(({ missing }) => missing),
        ...(nodes.length < 2 ? [finding('SQL samples from at least two nodes are needed')] : []),
        ...(moments.length > 0 && !observed.some(({ replayed }) => replayed)
          ? [
              finding(
                `the replayed position could not be compared with the position written ${replayedWithinMs / 1000} ` +
                  `s earlier at any of ${moments.length} checkpoints`,
              ),
            ]
          : []),
        ...(moments.length === 0
          ? [finding('a fault was active the whole time, so there was no fault-free period to check')]
          : []),
        ...(networks.has('heartbeat')
          ? []
          : [finding('the history has no heartbeat addresses for the nodes, so the replication network is unknown')]),
      ],
      seen: () =>
        finding(
          `the active server streamed to the standby over the heartbeat network at all ${moments.length} ` +
            `fault-free checkpoints: ` +
            `${observed.map(({ said, moment }) => `${activeOf(said)} ${atTime(moment)}`).join(', ')}`,
          ...moments,
        ),
    })
  },
}

/** Each node's last database sample before that moment. */
function latestSamples(
  view: ScenarioView,
  moment: number,
  nodes: { node: string; readings: ProbeReading<Sql>[] }[],
): { said: Said[]; missing: Finding[] } {
  const said: Said[] = []
  const missing: Finding[] = []
  for (const { node, readings } of nodes) {
    const last = readings.findLast(({ end, value }) => end <= moment && value !== undefined)
    if (last?.value && moment - last.end <= gapMs.sql) said.push({ node, t: last.t, sql: last.value })
    else
      missing.push(
        finding(
          `there is no SQL sample of ${node} just before ${atTime(moment).slice(3)} (${sinceFault(view, moment - 1)})`,
          moment,
        ),
      )
  }
  return { said, missing }
}

/** A wrong direction counts only if each database's previous answer confirms it. */
function wasJustRight(view: ScenarioView, said: Said[]): boolean {
  const before = Math.min(...said.map(({ t }) => t)) - 1
  const previous = latestSamples(view, before, databasesOf(view))
  return previous.missing.length === 0 && direction(view, previous.said, before).length === 0
}

function activeOf(said: Said[]): string {
  return said
    .filter(({ sql }) => !sql.inRecovery)
    .map(({ node }) => node)
    .join(' and ')
}

function direction(view: ScenarioView, said: Said[], moment: number): Finding[] {
  const when = `${atTime(moment)} (${sinceFault(view, moment - 1)})`
  const primaries = said.filter(({ sql }) => !sql.inRecovery)
  const [primary] = primaries
  if (!primary || primaries.length > 1)
    return [
      finding(
        `expected one primary database; observed ${primaries.length === 0 ? 'none' : activeOf(said)} ${when}`,
        moment,
      ),
    ]
  const heartbeat = new Map(targetNodes(view).map(({ name, addresses }) => [name, addresses.heartbeat]))
  return said
    .filter(({ node }) => node !== primary.node)
    .flatMap(({ node, t, sql }) => {
      const streams = primary.sql.senders.filter(({ state }) => state === 'streaming')
      const expected = `expected ${primary.node} to stream to ${node}`
      const address = heartbeat.get(node)
      if (sql.receiver?.status !== 'streaming') {
        const claim = readingsOf(view, { probe: 'console', node }, readConsole).readings.findLast(
          ({ end, value }) => end <= moment && value,
        )
        const receiver = sql.receiver
          ? `a receiver that is ${sql.receiver.status ?? 'in an unknown state'}`
          : 'no receiver'
        const says =
          claim?.value?.role === 'slave'
            ? `, although its console reports that it replicates from ${claim.value.peer ?? 'its peer'} ` +
              `(${atTime(claim.t)})`
            : ''
        return [finding(`${expected}; ${node} has ${receiver}${says}, ${when}`, t)]
      }
      if (streams.length === 0)
        return [finding(`${expected}; ${primary.node} has no streaming sender, ${when}`, primary.t)]
      if (address !== undefined && !streams.some(({ clientAddr }) => clientAddr === address)) {
        return [
          finding(
            `${expected} at its heartbeat address ${address}; its senders go to ` +
              `${streams.map(({ clientAddr }) => clientAddr ?? 'no address').join(', ')}, ${when}`,
            primary.t,
          ),
        ]
      }
      if (primary.sql.timeline !== null && sql.timeline !== null && primary.sql.timeline !== sql.timeline) {
        return [
          finding(
            `${expected} on its own timeline; ${primary.node} writes timeline ${primary.sql.timeline}, ${node} ` +
              `receives timeline ${sql.timeline}, ${when}`,
            primary.t,
            t,
          ),
        ]
      }
      return []
    })
}

/** Checks that the standby has replayed, not just received, the primary's older writes. Undefined if unknown. */
function replay(
  view: ScenarioView,
  said: Said[],
  moment: number,
  sql: Map<string, { readings: ProbeReading<Sql>[] }>,
): { broken: Finding[]; lags: boolean } | undefined {
  const primary = said.find(({ sql: { inRecovery } }) => !inRecovery)
  const standby = said.find(({ sql: { inRecovery } }) => inRecovery)
  // Only from the current timeline: writes from an earlier term as primary may have been rolled back.
  const written = sql
    .get(primary?.node ?? '')
    ?.readings.findLast(
      ({ end, value }) =>
        end <= moment - replayedWithinMs &&
        value?.inRecovery === false &&
        value.timeline === primary?.sql.timeline &&
        !endsInARecord(value.lsn),
    )
  const [upTo, replayed] = [written?.value?.lsn ?? null, standby?.sql.lsn ?? null]
  if (!primary || !standby || !written || upTo === null || replayed === null) return undefined
  return {
    lags: replayed >= upTo && replayed < (primary.sql.lsn ?? 0n),
    broken:
      replayed >= upTo
        ? []
        : [
            finding(
              `expected ${standby.node} to have replayed what ${primary.node} had written ${atTime(written.t)}; ` +
                `${upTo - replayed} bytes were not replayed ${atTime(moment)} (${sinceFault(view, moment - 1)})`,
              written.t,
              standby.t,
            ),
          ],
  }
}

/**
 * A position at a page boundary is usually in the middle of a record. Uncommitted WAL, such as the hint bits that a
 * dump sets, is written page by page and can be replayed only when its record is complete.
 */
function endsInARecord(lsn: bigint | null): boolean {
  return lsn !== null && lsn % walPage === 0n
}

/** Finds replication to or from a node's address on any other network, at any time. */
function wrongNetworks(view: ScenarioView, sql: Map<string, { readings: ProbeReading<Sql>[] }>): Finding[] {
  const others = new Map(
    targetNodes(view).flatMap(({ name, addresses }) =>
      Object.entries(addresses)
        .filter(([network]) => network !== 'heartbeat')
        .map(([network, address]) => [address, `${name}'s ${network} address`] as const),
    ),
  )
  for (const { addresses } of targetNodes(view))
    if (addresses.heartbeat !== undefined) others.delete(addresses.heartbeat)
  return [...sql].flatMap(([node, { readings }]) => {
    for (const { t, value } of readings) {
      const sender = value?.senders.find(
        ({ clientAddr, state }) => state === 'streaming' && clientAddr !== null && others.has(clientAddr),
      )
      if (sender?.clientAddr)
        return [
          finding(
            `expected replication over the heartbeat network only; ${node} streams to ${sender.clientAddr}, ` +
              `${others.get(sender.clientAddr)}, ${atTime(t)}`,
            t,
          ),
        ]
      const host = value?.receiver?.status === 'streaming' ? value.receiver.senderHost : null
      if (host && others.has(host))
        return [
          finding(
            `expected replication over the heartbeat network only; ${node} receives from ${host}, ` +
              `${others.get(host)}, ${atTime(t)}`,
            t,
          ),
        ]
    }
    return []
  })
}
