// The checks for an SSM cluster: mostly the standard ones, configured for this product.
import type { Check, ScenarioView } from '../../../check.ts'
import { commandsReturnWhenDone } from '../../../checks/status/commands-return-when-done.ts'
import { consoleAsDocumented } from '../../../checks/status/console-as-documented.ts'
import { everyFaultProvenAndHealed } from '../../../checks/recovery/every-fault-proven-and-healed.ts'
import { demotionBeforeTakeover } from '../../../checks/primary/demotion-before-takeover.ts'
import { guiAsDocumented } from '../../../checks/status/gui-as-documented.ts'
import { loadHighEnough } from '../../../checks/availability/load-high-enough.ts'
import { noFailoverDegradation } from '../../../checks/recovery/no-failover-degradation.ts'
import { noLogErrors } from '../../../checks/recovery/no-log-errors.ts'
import { noAutomaticFailback } from '../../../checks/primary/no-automatic-failback.ts'
import { lostNodesReported } from '../../../checks/status/lost-nodes-reported.ts'
import { serviceClockIsRight } from '../../../checks/recovery/service-clock-is-right.ts'
import { survivorsAnswer } from '../../../checks/availability/survivors-answer.ts'
import { noSporadicReadErrors } from '../../../checks/availability/no-sporadic-read-errors.ts'
import { noWriteFails } from '../../../checks/availability/no-write-fails.ts'
import { noSporadicWriteErrors } from '../../../checks/availability/no-sporadic-write-errors.ts'
import { noDataLoss } from '../../../checks/data/no-data-loss.ts'
import { noLeakedState } from '../../../checks/recovery/no-leaked-state.ts'
import { noSplitBrain } from '../../../checks/primary/no-split-brain.ts'
import { outageWithinLimit } from '../../../checks/availability/outage-within-limit.ts'
import { lacks, targetNodes } from '../../../checks/analysis/evidence.ts'
import { recordGapMs } from '../../../checks/analysis/watch.ts'
import { assertedCheck } from '../../../checks/analysis/steps.ts'
import { noReadOutage } from '../../../checks/availability/no-read-outage.ts'
import { noRecoveryOutage } from '../../../checks/availability/no-recovery-outage.ts'
import { sameOutputAfterRecovery } from '../../../checks/recovery/same-output-after-recovery.ts'
import { consistentStatus } from '../../../checks/status/consistent-status.ts'
import { writeStallWithinLimit } from '../../../checks/availability/write-stall-within-limit.ts'
import { accounts, registrations } from '../workload/writes.ts'
import { activeServer } from './active-server.ts'
import { vip } from './endpoints.ts'
import { nothingStalePromoted } from './nothing-stale-promoted.ts'
import { activeServers, readHaPage, stoppedServers, vipOwners } from './readings.ts'
import { recordChecks } from './records.ts'
import { replicationRunsFromActiveToStandby } from './replication-runs-from-active-to-standby.ts'
import { leakedState } from './leaked-state.ts'
import { trialsOf } from './stale-standby.ts'
import { standbyServesNoGui } from './standby-serves-no-gui.ts'
import { views } from './views.ts'
import { vipAnnouncedAfterTakeover } from './vip-announced-after-takeover.ts'
import { clusterIsHealthy } from './health.ts'
import { lostServer } from './lost-server.ts'

const endpoint = 'the VIP'
/** Data is read back through the VIP, and from each server's database if SQL access is available. */
const readers = (view: ScenarioView): string[] => [
  'vip',
  ...(lacks(view, 'sql') ? [] : targetNodes(view).map(({ name }) => name)),
]

export const ssmChecks: Check[] = [
  noSplitBrain(activeServer),
  noDataLoss({
    name: 'no-acknowledged-account-lost',
    statement:
      'At the end, every acknowledged account exists exactly once, through the VIP and on every server. No refused ' +
      'account exists.',
    writes: accounts,
    readers,
  }),
  noDataLoss({
    name: 'no-acknowledged-registration-lost',
    title: 'No lost registrations',
    statement:
      'At the end, every acknowledged product registration exists and its licence is counted exactly once, through ' +
      'the VIP and on every server. No refused registration exists.',
    writes: registrations,
    readers,
  }),
  outageWithinLimit({
    statement: 'The VIP answers TCP and HTTPS again within the limit, from every probe location.',
    doors: vip,
    writes: accounts,
  }),
  noRecoveryOutage({ door: endpoint, doors: vip, writes: accounts }),
  noSporadicReadErrors({ door: endpoint, doors: vip }),
  writeStallWithinLimit({
    statement:
      'While clients are writing and a server that may serve is up, the time between acknowledged accounts never ' +
      'exceeds the limit.',
    writes: accounts,
    endpoints: vip,
    // No server may serve while only a stale standby is up.
    nobodyMayServe(view) {
      const { trials, doubts } = trialsOf(view)
      return { surely: trials.map(({ fault }) => fault), inDoubt: doubts }
    },
  }),
  noWriteFails(accounts),
  noSporadicWriteErrors({
    statement: 'While accounts or registrations are being acknowledged continuously, none is refused or aborted.',
    allWrites: [accounts, registrations],
    doors: vip,
  }),
  noReadOutage({
    door: endpoint,
    doors: vip,
    page: { probe: 'gui', called: 'High Availability Status', read: readHaPage },
  }),
  replicationRunsFromActiveToStandby,
  consistentStatus(views),
  demotionBeforeTakeover({
    statement:
      'The old active server releases the VIP and stops accepting writes before the new one takes the VIP, accepts ' +
      'writes or acknowledges any.',
    holders: activeServers,
    writes: accounts,
  }),
  vipAnnouncedAfterTakeover,
  noAutomaticFailback({
    statement:
      'The active role moves only away from a server that a fault hit, once per fault, and never after that server ' +
      'has recovered.',
    holder: 'active server',
    stays: 'active',
    what: 'the VIP',
    node: 'server',
    holders: vipOwners,
  }),
  nothingStalePromoted,
  commandsReturnWhenDone({
    statement: 'When ha_cluster_stop returns, HA has stopped: the server has no VIP and no running database.',
    withinMs: recordGapMs,
    done: {
      ha_cluster_stop: {
        says: 'HA has stopped',
        looks: (view, node) => stoppedServers(view).get(node) ?? [],
      },
    },
  }),
  clusterIsHealthy,
  noFailoverDegradation({ doors: vip }),
  ...recordChecks,
  lostNodesReported(lostServer),
  survivorsAnswer,
  serviceClockIsRight,
  everyFaultProvenAndHealed,
  sameOutputAfterRecovery,
  noLeakedState(leakedState),
  noLogErrors,
  loadHighEnough({
    statement:
      'Accounts are acknowledged at the required rate in fault-free periods, and the test host is not overloaded.',
    writes: accounts,
    doors: vip,
  }),
  // Its assertions about the VIP need no browser. They can fail it, but are not enough to pass it.
  { ...guiAsDocumented, needs: ['ha-page'] },
  consoleAsDocumented,
  standbyServesNoGui,
  assertedCheck({
    name: 'accounts-as-documented',
    title: 'Accounts as documented',
    statement: 'The Accounts page lists each account with the documented status.',
    needs: ['accounts'],
  }),
  assertedCheck({
    name: 'licensing-as-documented',
    title: 'Licensing as documented',
    statement:
      'Accounts synchronize, products register using the certificate for the Host Common Name, and the pages list ' +
      'them as documented.',
    needs: ['local-account'],
  }),
  assertedCheck({
    name: 'licences-add-up',
    title: 'Licence counts add up',
    statement:
      "Each licence's usage equals the total of the registered products, on the page, through REST and in every " +
      "server's database.",
    needs: ['product-instance'],
  }),
  assertedCheck({
    name: 'licences-survive',
    title: 'Licences survive a failover',
    statement:
      'After a failover, every local account and product instance is still listed, licence counts are the same, and ' +
      'no last contact or last synchronization is older. At least one licence is in use.',
  }),
]
