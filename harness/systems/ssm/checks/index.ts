// The checks for an SSM cluster: mostly the standard ones, configured for this product.
import type { Check, ScenarioView, Rule } from '../../../check.ts'
import { noDataLoss } from '../../../checks/data/no-data-loss.ts'
import { lacks, targetNodes } from '../../../checks/analysis/evidence.ts'
import { recordGapMs } from '../../../checks/analysis/windows.ts'
import { assertedCheck } from '../../../checks/analysis/steps.ts'
import { accounts, registrations } from '../workload/writes.ts'
import { activeServer } from './active-server.ts'
import { vip } from './endpoints.ts'
import { nothingStalePromoted } from './nothing-stale-promoted.ts'
import { activeServers, loadedPage, stoppedServers, vipOwners } from './readings.ts'
import { descriptions } from './records.ts'
import { replicationRunsFromActiveToStandby } from './replication-runs-from-active-to-standby.ts'
import { leakedState } from './leaked-state.ts'
import { trialsOf } from './stale-standby.ts'
import { standbyServesNoGui } from './standby-serves-no-gui.ts'
import { views } from './views.ts'
import { vipAnnouncedAfterTakeover } from './vip-announced-after-takeover.ts'
import { clusterIsHealthy } from './health.ts'
import { lostServer } from './lost-server.ts'
import { differing, generalChecks } from '../../../checks/general.ts'
import { always, never, primaryStays, hasSurvivorsOfNodeLoss } from '../../../checks/rules.ts'
import { losesQuorum } from '../../../scenario/disruption.ts'
import { storedId } from '../../../history/stored-ids.ts'

const endpoint = 'the VIP'
/** Data is read back through the VIP, and from each server's database if SQL access is available. */
const readers = (view: ScenarioView): string[] => [
  'vip',
  ...(lacks(view, 'sql') ? [] : targetNodes(view).map(({ name }) => name)),
]

const mayFailOver: Rule = facts => !primaryStays(facts)
const oneServerStaysUp: Rule = facts => facts.failure !== 'overlapping' && !losesQuorum(facts)

const general = generalChecks({
  endpoint,
  endpoints: vip,
  writes: accounts,
  noSplitBrain: { ...activeServer, ...differing({ failureIsFinal: () => 'at-once' }) },
  noDataLoss: {
    name: storedId('check', 'no-data-loss', 'ssm'),
    statement:
      'At the end, every acknowledged account exists exactly once, through the VIP and on every server. No refused ' +
      'account exists.',
    readers,
  },
  contentIsIntact: descriptions,
  failedWritesWorkWhenRepeated: {},
  loginWorksOrEnds: differing({ needs: ['workload'] }),
  outageWithinLimit: {
    statement: 'The VIP answers TCP and HTTPS again within the limit, from every probe location.',
    writes: accounts,
    ...differing({ judges: mayFailOver }),
  },
  noRecoveryOutage: { writes: accounts, ...differing({ judges: mayFailOver }) },
  noSporadicReadErrors: {},
  writeStallWithinLimit: {
    statement:
      'While clients are writing and a server that may serve is up, the time between acknowledged accounts never ' +
      'exceeds the limit.',
    // No server may serve while only a stale standby is up.
    nobodyMayServe(view) {
      const { trials, doubts } = trialsOf(view)
      return { surely: trials.map(({ fault }) => fault), inDoubt: doubts }
    },
  },
  noWriteFails: {},
  noSporadicWriteErrors: {
    statement: 'While accounts or registrations are being acknowledged continuously, none is refused or aborted.',
    allWrites: [accounts, registrations],
  },
  noReadOutage: {
    door: endpoint,
    page: { probe: 'gui', called: 'High Availability Status', read: loadedPage },
  },
  consistentStatus: { ...views, ...differing({ judges: oneServerStaysUp }) },
  demotionBeforeTakeover: {
    statement:
      'The old active server releases the VIP and stops accepting writes before the new one takes the VIP, accepts ' +
      'writes or acknowledges any.',
    holders: activeServers,
  },
  noAutomaticFailback: {
    statement:
      'The active role moves only away from a server that a fault hit, once per fault, and never after that server ' +
      'has recovered.',
    holder: 'active server',
    stays: 'active',
    what: 'the VIP',
    node: 'server',
    holders: vipOwners,
    ...differing({ judges: facts => oneServerStaysUp(facts) && facts.failure !== 'partition' }),
  },
  commandsReturnWhenDone: {
    statement: 'When ha_cluster_stop returns, HA has stopped: the server has no VIP and no running database.',
    withinMs: recordGapMs,
    done: {
      ha_cluster_stop: {
        says: 'HA has stopped',
        looks: (view, node) => stoppedServers(view).get(node) ?? [],
      },
    },
  },
  clusterConverges: clusterIsHealthy,
  lostNodesReported: { ...lostServer, ...differing({ judges: hasSurvivorsOfNodeLoss }) },
  survivorsAnswer: differing({ judges: hasSurvivorsOfNodeLoss }),
  serviceClockIsRight: differing({ judges: always, required: 'always' }),
  sameOutputAfterRecovery: {},
  noLeakedState: leakedState,
  noLogErrors: {},
  loadHighEnough: {
    statement:
      'Accounts are acknowledged at the required rate in fault-free periods, and the test host is not overloaded.',
  },
  // Its assertions about the VIP need no browser. They can fail it, but are not enough to pass it.
  guiAsDocumented: differing({ needs: ['ha-page'] }),
  consoleAsDocumented: {},
})

export const ssmChecks: Check[] = [
  ...general,
  {
    ...noDataLoss({
      name: 'no-acknowledged-registration-lost',
      title: 'No lost registrations',
      statement:
        'At the end, every acknowledged product registration exists and its licence is counted exactly once, through ' +
        'the VIP and on every server. No refused registration exists.',
      writes: registrations,
      readers,
    }),
    judges: never,
  },
  replicationRunsFromActiveToStandby,
  vipAnnouncedAfterTakeover,
  nothingStalePromoted,
  standbyServesNoGui,
  assertedCheck({
    name: 'accounts-as-documented',
    title: 'Accounts as documented',
    topic: 'account status',
    statement: 'The Accounts page lists each account with the documented status.',
    needs: ['accounts'],
  }),
  assertedCheck({
    name: 'licensing-as-documented',
    title: 'Licensing as documented',
    topic: 'licensing',
    statement:
      'Accounts synchronize, products register using the certificate for the Host Common Name, and the pages list ' +
      'them as documented.',
    needs: ['local-account'],
  }),
  assertedCheck({
    name: 'licences-add-up',
    title: 'Licence counts add up',
    topic: 'licensing',
    statement:
      "Each licence's usage equals the total of the registered products, on the page, through REST and in every " +
      "server's database.",
    needs: ['product-instance'],
  }),
  assertedCheck({
    name: 'licences-survive',
    title: 'Licences survive a failover',
    topic: 'licensing',
    statement:
      'After a failover, every local account and product instance is still listed, licence counts are the same, and ' +
      'no last contact or last synchronization is older. At least one licence is in use.',
  }),
]
