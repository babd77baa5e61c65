// Whenever no fault is in force, data flows from the active server to the standby and is replayed there, and only over
// the heartbeat network.
import type { Tolerance } from '../../../tolerance.ts'
import type { Check, ScenarioView } from '../../../check.ts'
import { evidenceOf, nodesOf, readingsOf, targetNodes, type ProbeReading } from '../../../checks/analysis/evidence.ts'
import { faultFreePeriods, faultsOf, sinceFault } from '../../../checks/analysis/faults.ts'
import { conclude, finding, type Finding } from '../../../checks/analysis/findings.ts'
import { atTime } from '../../../checks/analysis/say.ts'
import { watchOf } from '../../../checks/analysis/watch.ts'
import { databasesOf, gapMs, readConsole, type Sql } from './readings.ts'

/**
 * What was written longer ago than that has been replayed, in ms: a standby that streams replays the WAL of minutes
 * within a second.
 */
const replayedWithinMs = 5_000
/** PostgreSQL's XLOG_BLCKSZ, in bytes. */
const walPage = 8192n

const replayLag: Tolerance = {
  name: 'replay-lag',
  allows: `a standby that has not yet replayed what was written in the last ${replayedWithinMs / 1000} s`,
  reason: 'A standby replays its log after it has received it, and the two servers are asked at different moments.',
}

type Said = { node: string; t: number; sql: Sql }

export const replicationRunsFromActiveToStandby: Check = {
  name: 'replication-runs-from-active-to-standby',
  title: 'Replication from active to standby',
  statement:
    'Before each fault and at the end the active server streams to the standby, which replays it, both on one timeline, and never over another network than the heartbeat.',
  bounds: [],
  tolerances: [replayLag],
  needs: ['sql'],
  applies: view => evidenceOf(view).samples.has('sql'),
  judge(view) {
    const nodes = nodesOf(view)
    const sql = new Map(databasesOf(view).map(({ node, ...said }) => [node, said]))
    const lastWord =
      nodes.length > 0 ? Math.min(...nodes.map(node => sql.get(node)?.readings.at(-1)?.end ?? -Infinity)) : -Infinity
    // Where the history stops in the middle nobody has waited for the standby yet: only a fault makes that a moment to
    // judge at.
    const moments = faultFreePeriods(view, Math.max(watchOf(view).to, lastWord))
      .map(({ to }) => to)
      .filter(to => view.end !== undefined || faultsOf(view).some(({ began }) => began === to))
    const observed = moments.map(moment => {
      const { said, missing } = lastWords(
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
          missing.length > 0 || said.length < 2 ? [] : direction(view, said, moment),
        ),
        ...observed.flatMap(({ replayed }) => replayed?.broken ?? []),
        ...wrongNetworks(view, sql),
      ],
      missing: [
        ...[...sql.values()].flatMap(({ odd }) => odd),
        ...observed.flatMap(({ missing }) => missing),
        ...(nodes.length < 2 ? [finding('sql samples of at least two nodes are needed')] : []),
        ...(moments.length > 0 && !observed.some(({ replayed }) => replayed)
          ? [
              finding(
                `what is replayed could not be compared with what was written ${replayedWithinMs / 1000} s before, at none of ${moments.length} moments`,
              ),
            ]
          : []),
        ...(moments.length === 0
          ? [finding('a fault was in force all the time, so there was no moment to judge at')]
          : []),
        ...(networks.has('heartbeat')
          ? []
          : [
              finding(
                "no run event gives the nodes' heartbeat addresses, so the network of the replication is not known",
              ),
            ]),
      ],
      seen: () =>
        finding(
          `the active server streamed to the standby over the heartbeat network at all ${moments.length} moments without a fault: ${observed.map(({ said, moment }) => `${activeOf(said)} ${atTime(moment)}`).join(', ')}`,
          ...moments,
        ),
    })
  },
}

/** What each node's database last said before that moment. */
function lastWords(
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
          `there is no sql of ${node} just before ${atTime(moment).slice(3)} (${sinceFault(view, moment - 1)})`,
          moment,
        ),
      )
  }
  return { said, missing }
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
        const says =
          claim?.value?.role === 'slave'
            ? `, though its console says that it replicates from ${claim.value.peer ?? 'its peer'} (${atTime(claim.t)})`
            : ''
        return [
          finding(
            `${expected}; ${node} has ${sql.receiver ? `a receiver that is ${sql.receiver.status ?? 'in no state'}` : 'no receiver'}${says}, ${when}`,
            t,
          ),
        ]
      }
      if (streams.length === 0)
        return [finding(`${expected}; ${primary.node} has no sender that streams, ${when}`, primary.t)]
      if (address !== undefined && !streams.some(({ clientAddr }) => clientAddr === address)) {
        return [
          finding(
            `${expected} at its heartbeat address ${address}; its senders go to ${streams.map(({ clientAddr }) => clientAddr ?? 'no address').join(', ')}, ${when}`,
            primary.t,
          ),
        ]
      }
      if (primary.sql.timeline !== null && sql.timeline !== null && primary.sql.timeline !== sql.timeline) {
        return [
          finding(
            `${expected} on its own timeline; ${primary.node} writes timeline ${primary.sql.timeline}, ${node} receives timeline ${sql.timeline}, ${when}`,
            primary.t,
            t,
          ),
        ]
      }
      return []
    })
}

/**
 * What the primary had written a while before is on the standby, too, and not only received there; undefined where
 * nobody can tell.
 */
function replay(
  view: ScenarioView,
  said: Said[],
  moment: number,
  sql: Map<string, { readings: ProbeReading<Sql>[] }>,
): { broken: Finding[]; lags: boolean } | undefined {
  const primary = said.find(({ sql: { inRecovery } }) => !inRecovery)
  const standby = said.find(({ sql: { inRecovery } }) => inRecovery)
  // Not from an earlier time as primary: what was written then may be undone.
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
              `expected ${standby.node} to have replayed what ${primary.node} had written ${atTime(written.t)}; ${upTo - replayed} bytes of it were not, ${atTime(moment)} (${sinceFault(view, moment - 1)})`,
              written.t,
              standby.t,
            ),
          ],
  }
}

/**
 * At the end of a page, where a record usually goes on: what nobody has committed yet, such as the hint bits of a dump,
 * is written page by page, and can be replayed once it is whole.
 */
function endsInARecord(lsn: bigint | null): boolean {
  return lsn !== null && lsn % walPage === 0n
}

/** A stream to or from a node's address on any other network, at whatever moment. */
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
            `expected replication over the heartbeat network only; ${node} streams to ${sender.clientAddr}, ${others.get(sender.clientAddr)}, ${atTime(t)}`,
            t,
          ),
        ]
      const host = value?.receiver?.status === 'streaming' ? value.receiver.senderHost : null
      if (host && others.has(host))
        return [
          finding(
            `expected replication over the heartbeat network only; ${node} receives from ${host}, ${others.get(host)}, ${atTime(t)}`,
            t,
          ),
        ]
    }
    return []
  })
}
