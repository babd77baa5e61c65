// The checks of a generic cluster. Each applies only if the target file has what it needs.
import type { Check } from '../../../check.ts'
import { clusterConverges } from '../../../checks/recovery/cluster-converges.ts'
import { evidenceOf } from '../../../checks/analysis/evidence.ts'
import { withoutMajority } from '../../../checks/analysis/majority.ts'
import { clockSkew } from '../../../checks/analysis/node-state.ts'
import { probeNamesAt } from '../../../checks/analysis/endpoint-probes.ts'
import { features } from '../features.ts'
import { lossWindowsOf } from '../replication/loss-windows.ts'
import { unlessMajorityRemained } from '../quorum/majority-remained.ts'
import { withoutQuorum } from '../quorum/outages.ts'
import { forEachService } from '../topology/each-service.ts'
import { readBackBy } from '../records.ts'
import { rivalAnswersIn } from '../vips/rival-answers.ts'
import { records } from '../writes.ts'
import { byMajority, endpoints, endpointsIn } from './endpoints.ts'
import { actingPrimaries, answerers, answersOf, primaries, wordProbe } from './readings.ts'
import { readers, contentReaders, withOtherShards } from './records.ts'
import { leakedState } from './leaked-state.ts'
import { health } from './health.ts'
import { lostNode } from './lost-node.ts'
import { needing, ofThePrimary } from './needing.ts'
import { differing, generalChecks } from '../../../checks/general.ts'
import { exceptNotRejoined } from './not-rejoined.ts'
import { noRecordStoredTwice } from './no-record-stored-twice.ts'
import { recordsKeepTheirOrder } from './records-keep-their-order.ts'
import { primaryTakesOver } from './primary-takes-over.ts'
import { noNeedlessFailover } from './no-needless-failover.ts'
import { storedId } from '../../../history/stored-ids.ts'
import { message } from '../../../message.ts'

const endpoint = 'an endpoint'
const service = 'the service'
const withLogins: Partial<Check> = {
  optIn: 'logins',
  inapplicable: message('reason.no-logins', 'the target file describes no login of a client'),
}

const recovery = needing('whole', clusterConverges(health))

const general = generalChecks({
  endpoint,
  endpoints,
  writes: records,
  noSplitBrain: {
    name: storedId('check', 'no-split-brain'),
    statement: 'At most one node is primary at any moment, as seen by the nodes and by clients.',
    holder: 'primary node',
    witnesses: view => [...new Set(endpointsIn(view).flatMap(endpoint => probeNamesAt(endpoint).slice(0, 1)))],
    door: endpoint,
    applies: view => ['flight', wordProbe].some(probe => evidenceOf(view).samples.has(probe)),
    claimed: view => [{ what: 'both reported being primary', skewMs: clockSkew(view), ...primaries(view) }],
    writes: records,
    seen: view => [{ what: 'both answered clients in turn', deeds: answerers(view) }, ...rivalAnswersIn(view)],
    adapt: check => ({
      ...ofThePrimary(check),
      // `leaderOverlap` excuses a deposed leader once it has stepped down.
      failureIsFinal: limits => (limits.stepDownMs ? 'after-recovery' : 'at-once'),
    }),
  },
  demotionBeforeTakeover: {
    statement: 'A partitioned primary steps down before another node takes over.',
    holders: primaries,
    mayBeDeposed: true,
    adapt: check => ofThePrimary({ ...check, needs: [] }, { except: 'spared' }),
  },
  noPrimaryWithoutQuorum: {
    statement: 'A node without a majority steps down within the limit, and does not become primary.',
    what: service,
    holders: primaries,
    answers: answersOf,
    writes: records,
    adapt: check => needing('holder', forEachService(unlessMajorityRemained(check)), 'majority', 'primary'),
  },
  noAutomaticFailback: {
    statement: 'The primary changes only if a fault hit it, never because another node returned.',
    holder: 'primary',
    stays: 'the primary',
    what: service,
    node: 'node',
    holders: actingPrimaries,
    idle: view => (byMajority(view) ? withoutMajority(view) : []),
    adapt: check => ofThePrimary(check, {}, 'no-failback'),
  },
  noDataLoss: {
    name: storedId('check', 'no-data-loss'),
    statement: 'Every acknowledged record exists at the end, and no rejected record does.',
    readers,
    forClients: readBackBy,
    completed: withOtherShards,
    mayListTwice: true,
    lossWindows: lossWindowsOf,
    adapt: check => needing('read-back', exceptNotRejoined(check, recovery)),
  },
  contentIsIntact: { readers: contentReaders, ...differing({ needs: ['workload', 'content'] }) },
  failedWritesWorkWhenRepeated: {},
  loginWorksOrEnds: differing({ ...withLogins, needs: ['login'] }),
  loginSurvives: differing({ ...withLogins, needs: ['login', 'lasting-login'] }),
  outageWithinLimit: {
    statement: 'Every endpoint answers again within the outage limit.',
    writes: records,
  },
  noRecoveryOutage: { writes: records },
  noReadOutage: { door: 'the endpoints', adapt: check => forEachService(check, { except: 'hit' }) },
  writeStallWithinLimit: {
    statement: 'Writes never stall for longer than the limit.',
    nobodyMayServe: view => ({
      surely: withoutQuorum(view),
      inDoubt: [],
    }),
  },
  noSporadicReadErrors: {},
  noWriteFails: { endpoints },
  noSporadicWriteErrors: {
    statement: 'Outside an outage, writes fail no more often than before, except on a faulted node, and stay fast.',
    allWrites: [records],
  },
  noNeedlessRestarts: {
    statement: 'The service restarts at most once for each fault.',
    what: service,
    answers: answerers,
    primaries: actingPrimaries,
    adapt: check => ({ ...needing('answerer', forEachService(check)), unless: 'active-active' }),
  },
  clusterConverges: recovery,
  lostNodesReported: { ...lostNode, adapt: check => needing('whole', check, 'cluster-health') },
  listsAreCurrent: { adapt: check => needing('workload', check, 'read-back') },
  survivorsAnswer: {},
  serviceClockIsRight: {},
  noLeakedState: leakedState,
  noLogErrors: { adapt: check => needing('logs', check) },
  loadHighEnough: {
    statement: 'Writes reach the required rate while no fault is active, and the test host is not overloaded.',
  },
})

export const genericChecks: Check[] = [
  // Reports name it before the outage that it explains.
  primaryTakesOver,
  ...general,
  noNeedlessFailover,
  noRecordStoredTwice,
  recordsKeepTheirOrder,
  ...features.flatMap(feature => feature.checks ?? []),
]
