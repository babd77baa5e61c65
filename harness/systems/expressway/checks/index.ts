// The checks for an Expressway cluster. Most are the standard checks, adapted to a cluster in which every peer serves
// independently and the primary's configuration replicates to all.
import type { Check } from '../../../check.ts'
import { clusterConverges } from '../../../checks/recovery/cluster-converges.ts'
import { analyzeEndpoints } from '../../../checks/analysis/availability.ts'
import { evidenceOf, nodesOf } from '../../../checks/analysis/evidence.ts'
import { assertedCheck } from '../../../checks/analysis/steps.ts'
import { outOfReach } from '../../../checks/analysis/windows.ts'
import { missingSamples } from '../../../checks/status/consistent-status.ts'
import { settings } from '../workload/writes.ts'
import { noSpuriousAlarms } from './no-spurious-alarms.ts'
import { endpointsAreServed, endpointsStayRegistered } from './endpoints-are-served.ts'
import { withHalfLink } from './half-link.ts'
import { health } from './health.ts'
import { joinedPeersKeepUp } from './joined-peers-keep-up.ts'
import { noDroppedCalls } from './no-dropped-calls.ts'
import { unlessOfTwoVersions } from './two-versions.ts'
import { factsBehind, gapMs, lossesShownBy, lostBy, needingFacts, surfacesOf, unreadOn } from './readings.ts'
import { lostPeer } from './lost-peer.ts'
import { always, never, primaryStays, hasSurvivorsOfNodeLoss } from '../../../checks/rules.ts'
import { differing, generalChecks } from '../../../checks/general.ts'
import { losesThePrimary, mixesVersions } from '../../../scenario/disruption.ts'
import { noStuckCalls } from './no-stuck-calls.ts'
import { oneClusterConfiguration } from './one-cluster-configuration.ts'
import { storedId } from '../../../history/stored-ids.ts'

const endpoint = 'a peer'
const endpoints = analyzeEndpoints(view =>
  nodesOf(view).map(node => ({ name: 'web', called: node, node, http: 'https', gapMs: { tcp: 1000, http: 5000 } })),
)

const withOneVersion = differing({ judges: facts => !mixesVersions(facts) })

const general = generalChecks({
  endpoint,
  endpoints,
  writes: settings,
  guiAsDocumented: differing({ judges: never }),
  consoleAsDocumented: differing({ judges: mixesVersions }),
  noDataLoss: {
    name: storedId('check', 'no-data-loss', 'expressway'),
    statement:
      'Every setting that the primary acknowledged ends up on every peer exactly once, and no refused setting does.',
    readers: nodesOf,
    adapt: unlessOfTwoVersions,
  },
  contentIsIntact: { readers: nodesOf, adapt: unlessOfTwoVersions },
  failedWritesWorkWhenRepeated: withOneVersion,
  noWriteFails: {},
  outageWithinLimit: {
    statement: 'A peer that was down answers TCP and HTTPS again within the limit.',
  },
  noRecoveryOutage: {},
  noSporadicReadErrors: differing({ judges: always }),
  noReadOutage: {
    door: 'the other peers',
    // Every peer serves, so clients of the others notice nothing even if the primary is lost.
    ...differing({
      judges: facts =>
        (primaryStays(facts) || losesThePrimary(facts)) && facts.failure !== 'blips' && !facts.duringUpgrade,
    }),
  },
  consistentStatus: {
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
      surfacesOf(view).flatMap(({ node, name, readings, odd: invalid }) => [
        ...invalid,
        ...unreadOn({ name, readings }, 'peers'),
        ...missingSamples(view, name, readings, gapMs, outOfReach(view, node, readings)),
      ]),
    adapt: check =>
      needingFacts(
        [...factsBehind.console.peers, ...factsBehind.page.peers],
        withHalfLink({ ...check, needs: ['peers-by-console', 'clustering-page', 'alarms-by-page'] }),
      ),
  },
  clusterConverges: clusterConverges(health),
  lostNodesReported: { ...lostPeer, ...differing({ judges: hasSurvivorsOfNodeLoss, needs: ['peers-by-console'] }) },
  survivorsAnswer: differing({ judges: hasSurvivorsOfNodeLoss }),
  serviceClockIsRight: differing({ judges: always, required: 'always' }),
  sameOutputAfterRecovery: withOneVersion,
  noLeakedState: {
    statement:
      'Each peer’s firewall, addresses, routes, clocks, power and processes are as before, and Haywire left nothing.',
    sections: {},
  },
  noLogErrors: {},
})

export const expresswayChecks: Check[] = [
  ...general,
  assertedCheck({
    name: 'alarms-as-documented',
    title: 'Alarms as documented',
    topic: 'alarms',
    judges: always,
    statement:
      'Each cluster alarm is raised on the affected peers and clears with its cause, in console, web UI and XML.',
  }),
  assertedCheck({
    name: 'configuration-follows-the-primary',
    title: 'Configuration follows the primary',
    topic: 'replication',
    judges: always,
    statement:
      'Changes on the primary reach every peer within a replication cycle; changes on other peers are overwritten.',
  }),
  needingFacts(factsBehind.console.alarms, noSpuriousAlarms),
  needingFacts(factsBehind.console.peers, withHalfLink(joinedPeersKeepUp)),
  endpointsAreServed,
  endpointsStayRegistered,
  noDroppedCalls,
  noStuckCalls,
  needingFacts([...Object.values(factsBehind.page).flat(), 'clustering-page.database'], oneClusterConfiguration),
]
