// The checks of a generic cluster. Each applies only if the target file has what it needs.
import type { Check } from '../../../check.ts'
import { clusterConverges } from '../../../checks/recovery/cluster-converges.ts'
import { everyFaultProvenAndHealed } from '../../../checks/recovery/every-fault-proven-and-healed.ts'
import { demotionBeforeTakeover } from '../../../checks/primary/demotion-before-takeover.ts'
import { loadHighEnough } from '../../../checks/availability/load-high-enough.ts'
import { noLogErrors } from '../../../checks/recovery/no-log-errors.ts'
import { noPrimaryWithoutQuorum } from '../../../checks/primary/no-primary-without-quorum.ts'
import { noAutomaticFailback } from '../../../checks/primary/no-automatic-failback.ts'
import { noFailoverDegradation } from '../../../checks/recovery/no-failover-degradation.ts'
import { listsAreCurrent } from '../../../checks/data/lists-are-current.ts'
import { lostNodesReported } from '../../../checks/status/lost-nodes-reported.ts'
import { serviceClockIsRight } from '../../../checks/recovery/service-clock-is-right.ts'
import { survivorsAnswer } from '../../../checks/availability/survivors-answer.ts'
import { noSporadicReadErrors } from '../../../checks/availability/no-sporadic-read-errors.ts'
import { noWriteFails } from '../../../checks/availability/no-write-fails.ts'
import { noSporadicWriteErrors } from '../../../checks/availability/no-sporadic-write-errors.ts'
import { noDataLoss } from '../../../checks/data/no-data-loss.ts'
import { noLeakedState } from '../../../checks/recovery/no-leaked-state.ts'
import { noSplitBrain } from '../../../checks/primary/no-split-brain.ts'
import { noNeedlessRestarts } from '../../../checks/primary/no-needless-restarts.ts'
import { outageWithinLimit } from '../../../checks/availability/outage-within-limit.ts'
import { noReadOutage } from '../../../checks/availability/no-read-outage.ts'
import { evidenceOf } from '../../../checks/analysis/evidence.ts'
import { withoutMajority } from '../../../checks/analysis/majority.ts'
import { clockSkew } from '../../../checks/analysis/node-state.ts'
import { assertedCheck } from '../../../checks/analysis/steps.ts'
import { probesAt } from '../../../checks/analysis/surfaces.ts'
import { noRecoveryOutage } from '../../../checks/availability/no-recovery-outage.ts'
import { writeStallWithinLimit } from '../../../checks/availability/write-stall-within-limit.ts'
import { features } from '../features.ts'
import { lossWindowsOf } from '../replication/loss-windows.ts'
import { unlessMajorityRemained } from '../quorum/majority-remained.ts'
import { withoutQuorum } from '../quorum/outages.ts'
import { forEachService } from '../topology/each-service.ts'
import { readBackBy } from '../records.ts'
import { records } from '../writes.ts'
import { byMajority, endpoints, endpointsIn } from './endpoints.ts'
import { answerers, answersOf, primaries, wordProbe } from './readings.ts'
import { readers, recordChecks } from './records.ts'
import { leakedState } from './leaked-state.ts'
import { health } from './health.ts'
import { lostNode } from './lost-node.ts'
import { needing, ofThePrimary } from './needing.ts'

const endpoint = 'an endpoint'
const service = 'the service'

export const describedChecks: Check[] = [
  ofThePrimary(
    noSplitBrain({
      name: 'one-holder-at-a-time',
      statement: 'At most one node is primary at any moment, as seen by the nodes and by clients.',
      holder: 'primary node',
      witnesses: view => [...new Set(endpointsIn(view).flatMap(endpoint => probesAt(endpoint).slice(0, 1)))],
      door: endpoint,
      applies: view => ['flight', wordProbe].some(probe => evidenceOf(view).samples.has(probe)),
      claimed: view => [{ what: 'both reported being primary', skewMs: clockSkew(view), ...primaries(view) }],
      writes: records,
      seen: view => [{ what: 'both answered clients in turn', deeds: answerers(view) }],
    }),
  ),
  ofThePrimary(
    {
      ...demotionBeforeTakeover({
        statement: 'A partitioned primary steps down before another node takes over.',
        holders: primaries,
        writes: records,
        mayBeDeposed: true,
      }),
      needs: [],
    },
    { except: 'spared' },
  ),
  needing(
    'holder',
    forEachService(
      unlessMajorityRemained(
        noPrimaryWithoutQuorum({
          statement: 'A node without a majority steps down within the limit, and does not become primary.',
          what: service,
          holders: primaries,
          answers: answersOf,
          writes: records,
        }),
      ),
    ),
    'majority',
    'primary',
  ),
  ofThePrimary(
    noAutomaticFailback({
      statement: 'The primary changes only if a fault hit it, never because another node returned.',
      holder: 'primary',
      stays: 'the primary',
      what: service,
      node: 'node',
      holders: primaries,
      idle: view => (byMajority(view) ? withoutMajority(view) : []),
    }),
    {},
    'no-failback',
  ),
  needing(
    'holder',
    assertedCheck({
      name: 'service-is-held',
      title: 'A primary takes over',
      statement: 'One node is primary, and another takes over if it is lost.',
    }),
    'primary',
  ),
  needing(
    'holder',
    assertedCheck({
      name: 'service-stays',
      title: 'No needless failover',
      statement: 'There is no failover while the primary is healthy.',
    }),
    'primary',
  ),
  needing(
    'read-back',
    noDataLoss({
      name: 'no-acknowledged-record-lost',
      statement: 'Every acknowledged record exists at the end, and no rejected record does.',
      writes: records,
      readers,
      forClients: readBackBy,
      mayListTwice: true,
      lossWindows: lossWindowsOf,
    }),
  ),
  outageWithinLimit({
    statement: 'Every endpoint answers again within the outage limit.',
    doors: endpoints,
    writes: records,
  }),
  noRecoveryOutage({ door: endpoint, doors: endpoints, writes: records }),
  forEachService(noReadOutage({ door: 'the endpoints', doors: endpoints }), { except: 'hit' }),
  writeStallWithinLimit({
    statement: 'Writes never stall for longer than the limit.',
    writes: records,
    endpoints,
    nobodyMayServe: view => ({
      surely: withoutQuorum(view),
      inDoubt: [],
    }),
  }),
  noSporadicReadErrors({ door: endpoint, doors: endpoints }),
  noWriteFails(records, endpoints),
  noSporadicWriteErrors({
    statement: 'Outside an outage, writes fail no more often than before, except on a faulted node, and stay fast.',
    allWrites: [records],
    doors: endpoints,
  }),
  {
    ...needing(
      'answerer',
      forEachService(
        noNeedlessRestarts({
          statement: 'The service restarts at most once for each fault.',
          what: service,
          answers: answerers,
          primaries,
        }),
      ),
    ),
    unless: 'active-active',
  },
  needing('whole', clusterConverges(health)),
  ...recordChecks,
  ...features.flatMap(feature => feature.checks ?? []),
  needing('whole', lostNodesReported(lostNode), 'cluster-health'),
  needing('workload', listsAreCurrent, 'read-back'),
  survivorsAnswer,
  serviceClockIsRight,
  noFailoverDegradation({ doors: endpoints }),
  everyFaultProvenAndHealed,
  noLeakedState(leakedState),
  needing('logs', noLogErrors),
  loadHighEnough({
    statement: 'Writes reach the required rate while no fault is active, and the test host is not overloaded.',
    writes: records,
    doors: endpoints,
  }),
]
