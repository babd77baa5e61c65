// What ZStack's management-node HA promises: mostly what every cluster does, given what is known of this one.
import type { Check } from '../../../check.ts'
import { clusterConverges } from '../../../checks/cluster-converges.ts'
import { consoleAnswersInTime } from '../../../checks/console-answers-in-time.ts'
import { consoleAsDocumented } from '../../../checks/console-as-documented.ts'
import { everyFaultProvenAndHealed } from '../../../checks/every-fault-proven-and-healed.ts'
import { givesUpBeforeTakeover } from '../../../checks/gives-up-before-takeover.ts'
import { guiAsDocumented } from '../../../checks/gui-as-documented.ts'
import { loadHighEnough } from '../../../checks/load-high-enough.ts'
import { lastFailoverIsLikeTheFirst } from '../../../checks/last-failover-is-like-the-first.ts'
import { noFatalLogLines } from '../../../checks/logs-tell-no-bad-news.ts'
import { lostNodesAreTold } from '../../../checks/lost-nodes-are-told.ts'
import { minorityHoldsNothing } from '../../../checks/minority-holds-nothing.ts'
import { noAutomaticFailback } from '../../../checks/no-automatic-failback.ts'
import { withoutMajority } from '../../../checks/analysis/majority.ts'
import { serviceClockIsRight } from '../../../checks/service-clock-is-right.ts'
import { survivorsAnswer } from '../../../checks/survivors-answer.ts'
import { noReadRefusedInService } from '../../../checks/no-read-refused-in-service.ts'
import { noWriteRefusedInService } from '../../../checks/no-write-refused-in-service.ts'
import { nothingAcknowledgedLost } from '../../../checks/nothing-acknowledged-lost.ts'
import { nothingLeftBehind, sameList } from '../../../checks/nothing-left-behind.ts'
import { onePrimaryAtATime } from '../../../checks/one-holder-at-a-time.ts'
import { oneStartForEachFault } from '../../../checks/one-start-for-each-fault.ts'
import { outageShorterThanLimit } from '../../../checks/outage-shorter-than-bound.ts'
import { recoveryInterruptsNobody } from '../../../checks/recovery-interrupts-nobody.ts'
import { showsTheSameAsBefore } from '../../../checks/shows-the-same-as-before.ts'
import { viewsAgree } from '../../../checks/views-agree.ts'
import { whatRunsAnswers } from '../../../checks/what-runs-answers.ts'
import { writesStallShorterThanLimit } from '../../../checks/writes-stall-shorter-than-bound.ts'
import { zones } from '../writes.ts'
import { businessVmsByTheirLevel, businessVmsLeftAlone, businessVmsRunOnce } from './business-vms.ts'
import { closed, managementVm } from './endpoints.ts'
import { oneConfiguration } from './configuration.ts'
import { oneManagementVm } from './one-vm.ts'
import { startsThatAnswered, vmPrimaries } from './readings.ts'
import { recordChecks } from './records.ts'
import { consoles, running, tellers } from './telling-the-truth.ts'
import { views } from './views.ts'
import { health } from './health.ts'

const endpoint = "the management VM's address"

export const zstackChecks: Check[] = [
  onePrimaryAtATime(oneManagementVm),
  minorityHoldsNothing({
    statement:
      'Without a majority of the nodes the management VM runs nowhere, but for as long as the bound allows at first.',
    what: 'the management VM',
    holders: vmPrimaries,
  }),
  givesUpBeforeTakeover({
    statement:
      'A node that cannot renew the lock has ended its copy of the management VM within the bound, and before another node starts one.',
    holders: vmPrimaries,
    writes: zones,
    hurtIsDeaf: true,
  }),
  nothingAcknowledgedLost({
    name: 'no-acknowledged-zone-lost',
    statement: 'Every acknowledged zone is there at the end, exactly once; no refused one is.',
    writes: zones,
    readers: () => ['api'],
  }),
  outageShorterThanLimit({
    statement: 'API and web UI answer again within the bound, counted from when there is a majority of the nodes.',
    doors: managementVm,
    writes: zones,
  }),
  outageShorterThanLimit({
    name: 'planned-work-interrupts-nobody',
    title: 'No outage during maintenance',
    limit: 'plannedGapMs',
    statement:
      'While the management VM is moved and hosts are maintained, API and web UI answer all the time, but for gaps shorter than the bound.',
    doors: managementVm,
  }),
  recoveryInterruptsNobody({ door: endpoint, doors: managementVm, writes: zones }),
  writesStallShorterThanLimit({
    statement:
      'While clients try to make zones and there is a majority of the nodes, some zone is acknowledged within every stretch of the bound.',
    writes: zones,
    nobodyMayServe: view => ({ surely: closed(view), inDoubt: [] }),
  }),
  noReadRefusedInService({ door: endpoint, doors: managementVm }),
  noWriteRefusedInService({
    statement: 'While zones are acknowledged, none that is asked for is refused.',
    allWrites: [zones],
    doors: managementVm,
  }),
  {
    ...oneStartForEachFault({
      statement: 'The management VM starts anew at most once for each fault.',
      what: 'the management VM',
      answers: startsThatAnswered,
    }),
    unwatched: view =>
      startsThatAnswered(view).length > 0
        ? undefined
        : 'no node has a flight recorder, and the platform does not say when it joined',
  },
  businessVmsRunOnce,
  businessVmsByTheirLevel,
  businessVmsLeftAlone,
  viewsAgree(views),
  whatRunsAnswers(running),
  consoleAnswersInTime(consoles),
  lostNodesAreTold(tellers),
  { ...viewsAgree(oneConfiguration), needs: ['zsha-configuration'] },
  noAutomaticFailback({
    statement:
      'The management VM moves only away from a node that a fault of ours hit, once for each fault, and never back to a node because that returned.',
    holder: "management VM's node",
    stays: 'where the management VM runs',
    what: 'the management VM',
    node: 'node',
    holders: vmPrimaries,
    idle: withoutMajority,
  }),
  clusterConverges(health),
  ...recordChecks,
  survivorsAnswer,
  serviceClockIsRight,
  everyFaultProvenAndHealed,
  showsTheSameAsBefore,
  lastFailoverIsLikeTheFirst({ doors: managementVm }),
  nothingLeftBehind({
    statement:
      'Firewall, addresses, what a boot starts, clocks, power, processes and configuration of each node are as before, its folders have the same files, and nothing of ours is left.',
    sections: { configuration: sameList('the configuration') },
  }),
  { ...noFatalLogLines, needs: [...(noFatalLogLines.needs ?? []), 'ha-logs'] },
  loadHighEnough({
    statement:
      'Zones are acknowledged at the promised rate while nothing is broken, and the host is not too busy to measure.',
    writes: zones,
    doors: managementVm,
  }),
  consoleAsDocumented,
  guiAsDocumented,
]
