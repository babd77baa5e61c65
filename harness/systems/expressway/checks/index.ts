// The checks for an Expressway cluster. Most are the standard checks, adapted to a cluster in which every peer serves
// independently and the primary's configuration replicates to all.
import type { Check } from '../../../check.ts'
import { clusterConverges } from '../../../checks/recovery/cluster-converges.ts'
import { consoleAsDocumented } from '../../../checks/status/console-as-documented.ts'
import { everyFaultProvenAndHealed } from '../../../checks/recovery/every-fault-proven-and-healed.ts'
import { guiAsDocumented } from '../../../checks/status/gui-as-documented.ts'
import { noFailoverDegradation } from '../../../checks/recovery/no-failover-degradation.ts'
import { noLogErrors } from '../../../checks/recovery/no-log-errors.ts'
import { lostNodesReported } from '../../../checks/status/lost-nodes-reported.ts'
import { serviceClockIsRight } from '../../../checks/recovery/service-clock-is-right.ts'
import { survivorsAnswer } from '../../../checks/availability/survivors-answer.ts'
import { noSporadicReadErrors } from '../../../checks/availability/no-sporadic-read-errors.ts'
import { noWriteFails } from '../../../checks/availability/no-write-fails.ts'
import { noDataLoss } from '../../../checks/data/no-data-loss.ts'
import { noLeakedState } from '../../../checks/recovery/no-leaked-state.ts'
import { outageWithinLimit } from '../../../checks/availability/outage-within-limit.ts'
import { analyzeEndpoints } from '../../../checks/analysis/availability.ts'
import { evidenceOf, nodesOf } from '../../../checks/analysis/evidence.ts'
import { finding } from '../../../checks/analysis/findings.ts'
import { assertedCheck } from '../../../checks/analysis/steps.ts'
import { outOfReach } from '../../../checks/analysis/watch.ts'
import { noReadOutage } from '../../../checks/availability/no-read-outage.ts'
import { noRecoveryOutage } from '../../../checks/availability/no-recovery-outage.ts'
import { sameOutputAfterRecovery } from '../../../checks/recovery/same-output-after-recovery.ts'
import { unspoken, viewOf, consistentStatus } from '../../../checks/status/consistent-status.ts'
import { settings } from '../workload/writes.ts'
import { noSpuriousAlarms } from './no-spurious-alarms.ts'
import { endpointsAreServed, endpointsStayRegistered } from './endpoints-are-served.ts'
import { withHalfLink } from './half-link.ts'
import { health } from './health.ts'
import { joinedPeersKeepUp } from './joined-peers-keep-up.ts'
import { noDroppedCalls } from './no-dropped-calls.ts'
import { unlessOfTwoVersions } from './two-versions.ts'
import { complaintOf, gapMs, lossesShownBy, lostBy, pagesOf, surfacesOf } from './readings.ts'
import { recordChecks } from './records.ts'
import { lostPeer } from './lost-peer.ts'

const endpoint = 'a peer'
const endpoints = analyzeEndpoints(view =>
  nodesOf(view).map(node => ({ name: 'web', called: node, node, http: 'https', gapMs: { tcp: 1000, http: 5000 } })),
)

export const expresswayChecks: Check[] = [
  guiAsDocumented,
  consoleAsDocumented,
  assertedCheck({
    name: 'alarms-as-documented',
    title: 'Alarms as documented',
    statement:
      'Each cluster alarm is raised on the affected peers and clears with its cause, in console, web UI and XML.',
  }),
  assertedCheck({
    name: 'configuration-follows-the-primary',
    title: 'Configuration follows the primary',
    statement:
      'Changes on the primary reach every peer within a replication cycle; changes on other peers are overwritten.',
  }),
  noSpuriousAlarms,
  withHalfLink(joinedPeersKeepUp),
  endpointsAreServed,
  endpointsStayRegistered,
  noDroppedCalls,
  unlessOfTwoVersions(
    noDataLoss({
      name: 'no-acknowledged-setting-lost',
      statement:
        'Every setting that the primary acknowledged ends up on every peer exactly once, and no refused setting does.',
      writes: settings,
      readers: nodesOf,
    }),
  ),
  noWriteFails(settings),
  outageWithinLimit({
    statement: 'A peer that was down answers TCP and HTTPS again within the limit.',
    doors: endpoints,
  }),
  noFailoverDegradation({ doors: endpoints }),
  noRecoveryOutage({ door: endpoint, doors: endpoints }),
  noSporadicReadErrors({ door: endpoint, doors: endpoints }),
  noReadOutage({ door: 'the other peers', doors: endpoints }),
  withHalfLink({
    ...consistentStatus({
      statement: 'A peer’s console and web UI never disagree about its connected peers for longer than the limit.',
      agreed: 'the console and web UI of each peer agree on its connected peers',
      applies: view => ['console', 'page'].every(probe => evidenceOf(view).samples.has(probe)),
      questions: view =>
        nodesOf(view).map(node => {
          const surfaces = surfacesOf(view).filter(surface => surface.node === node)
          const says = lostBy(view, node, surfaces)
          return {
            what: `the peers that ${node} has lost`,
            views: surfaces.map(surface => lossesShownBy(view, surface, says)),
          }
        }),
      missing: view =>
        surfacesOf(view).flatMap(({ node, name, readings, odd }) => [
          ...odd,
          ...unspoken(view, name, readings, gapMs, outOfReach(view, node, readings)),
        ]),
    }),
    needs: ['peers-by-console', 'clustering-page', 'alarms-by-page'],
  }),
  {
    ...consistentStatus({
      name: 'one-cluster-configuration',
      title: 'No configuration drift',
      // A change on one peer takes a replication cycle to reach the others.
      bound: 'copyMs',
      changesAnyTime: true,
      statement:
        'While the web UI of every peer shows a healthy cluster, all have the same cluster configuration in XML.',
      agreed: 'all healthy peers had the same cluster configuration',
      applies: view => pagesOf(view).some(({ readings }) => readings.some(({ value }) => value?.cluster !== undefined)),
      questions: view => [
        {
          what: 'the digest of the cluster configuration',
          views: pagesOf(view).map(({ node, name, readings }) =>
            viewOf(`the XML of ${node}`, readings, gapMs, sample =>
              sample.database === true && complaintOf(name, sample) === undefined ? (sample.cluster ?? null) : null,
            ),
          ),
        },
      ],
      missing: view =>
        pagesOf(view).flatMap(({ node, readings }) =>
          readings.some(({ value }) => value?.cluster !== undefined)
            ? []
            : [finding(`the XML of ${node} never showed its cluster configuration`)],
        ),
    }),
    needs: ['clustering-page', 'alarms-by-page', 'cluster-by-xml'],
  },
  clusterConverges(health),
  ...recordChecks,
  { ...lostNodesReported(lostPeer), needs: ['peers-by-console'] },
  survivorsAnswer,
  serviceClockIsRight,
  everyFaultProvenAndHealed,
  sameOutputAfterRecovery,
  noLeakedState({
    statement:
      'Each peer’s firewall, addresses, routes, clocks, power and processes are as before, and Haywire left nothing.',
    sections: {},
  }),
  noLogErrors,
]
