// What an SSM cluster promises: mostly what every cluster does, given what is known of this one.
import type { Check, ScenarioView } from '../../../check.ts'
import { commandsReturnWhenDone } from '../../../checks/commands-return-when-done.ts'
import { consoleAsDocumented } from '../../../checks/console-as-documented.ts'
import { everyFaultProvenAndHealed } from '../../../checks/every-fault-proven-and-healed.ts'
import { givesUpBeforeTakeover } from '../../../checks/gives-up-before-takeover.ts'
import { guiAsDocumented } from '../../../checks/gui-as-documented.ts'
import { loadHighEnough } from '../../../checks/load-high-enough.ts'
import { lastFailoverIsLikeTheFirst } from '../../../checks/last-failover-is-like-the-first.ts'
import { noFatalLogLines } from '../../../checks/logs-tell-no-bad-news.ts'
import { noAutomaticFailback } from '../../../checks/no-automatic-failback.ts'
import { lostNodesAreTold } from '../../../checks/lost-nodes-are-told.ts'
import { serviceClockIsRight } from '../../../checks/service-clock-is-right.ts'
import { survivorsAnswer } from '../../../checks/survivors-answer.ts'
import { noReadRefusedInService } from '../../../checks/no-read-refused-in-service.ts'
import { noWriteFails } from '../../../checks/no-write-fails.ts'
import { noWriteRefusedInService } from '../../../checks/no-write-refused-in-service.ts'
import { nothingAcknowledgedLost } from '../../../checks/nothing-acknowledged-lost.ts'
import { nothingLeftBehind } from '../../../checks/nothing-left-behind.ts'
import { onePrimaryAtATime } from '../../../checks/one-holder-at-a-time.ts'
import { outageShorterThanLimit } from '../../../checks/outage-shorter-than-bound.ts'
import { lacks, targetNodes } from '../../../checks/analysis/evidence.ts'
import { recordGapMs } from '../../../checks/analysis/watch.ts'
import { assertedCheck } from '../../../checks/analysis/steps.ts'
import { readsSeeNoGap } from '../../../checks/reads-see-no-gap.ts'
import { recoveryInterruptsNobody } from '../../../checks/recovery-interrupts-nobody.ts'
import { showsTheSameAsBefore } from '../../../checks/shows-the-same-as-before.ts'
import { viewsAgree } from '../../../checks/views-agree.ts'
import { writesStallShorterThanLimit } from '../../../checks/writes-stall-shorter-than-bound.ts'
import { accounts, registrations } from '../writes.ts'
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
/** Everything is read back at the VIP, and in the database of each server where that may be asked. */
const readers = (view: ScenarioView): string[] => [
  'vip',
  ...(lacks(view, 'sql') ? [] : targetNodes(view).map(({ name }) => name)),
]

export const ssmChecks: Check[] = [
  onePrimaryAtATime(activeServer),
  nothingAcknowledgedLost({
    name: 'no-acknowledged-account-lost',
    statement:
      'Every acknowledged account is there at the end, exactly once, through the VIP and on every server; no refused one is.',
    writes: accounts,
    readers,
  }),
  nothingAcknowledgedLost({
    name: 'no-acknowledged-registration-lost',
    title: 'No lost registrations',
    statement:
      'Every acknowledged product registration is there at the end, its licence counted exactly once, through the VIP and on every server; no refused one is.',
    writes: registrations,
    readers,
  }),
  outageShorterThanLimit({
    statement: 'The VIP answers again within the bound, by TCP and HTTPS, from wherever it is watched.',
    doors: vip,
    writes: accounts,
  }),
  recoveryInterruptsNobody({ door: endpoint, doors: vip, writes: accounts }),
  noReadRefusedInService({ door: endpoint, doors: vip }),
  writesStallShorterThanLimit({
    statement:
      'While clients try to write and a server that may serve is up, some account is acknowledged within every stretch of the bound.',
    writes: accounts,
    // While only a standby that is behind is up.
    nobodyMayServe(view) {
      const { trials, doubts } = trialsOf(view)
      return { surely: trials.map(({ fault }) => fault), inDoubt: doubts }
    },
  }),
  noWriteFails(accounts),
  noWriteRefusedInService({
    statement: 'While accounts are acknowledged all the time, or registrations, none is refused or broken off.',
    allWrites: [accounts, registrations],
    doors: vip,
  }),
  readsSeeNoGap({
    door: endpoint,
    doors: vip,
    page: { probe: 'gui', called: 'High Availability Status', read: readHaPage },
  }),
  replicationRunsFromActiveToStandby,
  viewsAgree(views),
  givesUpBeforeTakeover({
    statement:
      'The old active server last held the VIP or took writes before the new one first did, and before it first acknowledged.',
    holders: activeServers,
    writes: accounts,
  }),
  vipAnnouncedAfterTakeover,
  noAutomaticFailback({
    statement:
      'The active server changes only away from a server that a fault of ours hit, once for each fault, and never once that server has recovered from it.',
    holder: 'active server',
    stays: 'active',
    what: 'the VIP',
    node: 'server',
    holders: vipOwners,
  }),
  nothingStalePromoted,
  commandsReturnWhenDone({
    statement: 'When ha_cluster_stop returns, HA has stopped: the server has neither VIP nor database.',
    withinMs: recordGapMs,
    done: {
      ha_cluster_stop: {
        says: 'HA has stopped',
        looks: (view, node) => stoppedServers(view).get(node) ?? [],
      },
    },
  }),
  clusterIsHealthy,
  lastFailoverIsLikeTheFirst({ doors: vip }),
  ...recordChecks,
  lostNodesAreTold(lostServer),
  survivorsAnswer,
  serviceClockIsRight,
  everyFaultProvenAndHealed,
  showsTheSameAsBefore,
  nothingLeftBehind(leakedState),
  noFatalLogLines,
  loadHighEnough({
    statement:
      'Accounts are acknowledged at the promised rate while nothing is broken, and the host is not too busy to measure.',
    writes: accounts,
    doors: vip,
  }),
  guiAsDocumented,
  consoleAsDocumented,
  standbyServesNoGui,
  assertedCheck({
    name: 'accounts-as-documented',
    title: 'Accounts as documented',
    statement: 'The Accounts page lists the accounts with the status the document gives.',
    needs: ['accounts'],
  }),
  assertedCheck({
    name: 'licensing-as-documented',
    title: 'Licensing as documented',
    statement:
      'Accounts synchronize, products register by the certificate of the Host Common Name, and the pages list them as the document gives.',
    needs: ['surroundings'],
  }),
  assertedCheck({
    name: 'licences-add-up',
    title: 'Licence counts add up',
    statement:
      'Of each licence so many are in use as the registered products use together, by the page, by REST and in the database of every server.',
    needs: ['surroundings'],
  }),
]
