// The checks for ZStack's management-node HA. Most are the standard checks, configured for this product.
import type { Check } from '../../../check.ts'
import { clusterConverges } from '../../../checks/recovery/cluster-converges.ts'
import { consoleAnswersInTime } from '../../../checks/availability/console-answers-in-time.ts'
import { consoleAsDocumented } from '../../../checks/status/console-as-documented.ts'
import { everyFaultProvenAndHealed } from '../../../checks/recovery/every-fault-proven-and-healed.ts'
import { demotionBeforeTakeover } from '../../../checks/primary/demotion-before-takeover.ts'
import { guiAsDocumented } from '../../../checks/status/gui-as-documented.ts'
import { loadHighEnough } from '../../../checks/availability/load-high-enough.ts'
import { noFailoverDegradation } from '../../../checks/recovery/no-failover-degradation.ts'
import { noLogErrors } from '../../../checks/recovery/no-log-errors.ts'
import { lostNodesReported } from '../../../checks/status/lost-nodes-reported.ts'
import { noPrimaryWithoutQuorum } from '../../../checks/primary/no-primary-without-quorum.ts'
import { noAutomaticFailback } from '../../../checks/primary/no-automatic-failback.ts'
import { withoutMajority } from '../../../checks/analysis/majority.ts'
import { serviceClockIsRight } from '../../../checks/recovery/service-clock-is-right.ts'
import { survivorsAnswer } from '../../../checks/availability/survivors-answer.ts'
import { noSporadicReadErrors } from '../../../checks/availability/no-sporadic-read-errors.ts'
import { noSporadicWriteErrors } from '../../../checks/availability/no-sporadic-write-errors.ts'
import { noDataLoss } from '../../../checks/data/no-data-loss.ts'
import { noLeakedState, sameList } from '../../../checks/recovery/no-leaked-state.ts'
import { noSplitBrain } from '../../../checks/primary/no-split-brain.ts'
import { noNeedlessRestarts } from '../../../checks/primary/no-needless-restarts.ts'
import { outageWithinLimit } from '../../../checks/availability/outage-within-limit.ts'
import { noRecoveryOutage } from '../../../checks/availability/no-recovery-outage.ts'
import { sameOutputAfterRecovery } from '../../../checks/recovery/same-output-after-recovery.ts'
import { consistentStatus } from '../../../checks/status/consistent-status.ts'
import { serviceResponds } from '../../../checks/availability/service-responds.ts'
import { writeStallWithinLimit } from '../../../checks/availability/write-stall-within-limit.ts'
import { zones } from '../workload/writes.ts'
import { businessVmsByTheirLevel, businessVmsAreLeftAlone, businessVmsRunOnce } from './business-vms.ts'
import { closed, managementVm } from './endpoints.ts'
import { oneConfiguration } from './configuration.ts'
import { oneManagementVm } from './one-vm.ts'
import { startsThatAnswered, vmPrimaries } from './readings.ts'
import { recordChecks } from './records.ts'
import { consoles, running, tellers } from './status-accuracy.ts'
import { views } from './views.ts'
import { health } from './health.ts'

const endpoint = "the management VM's address"

export const zstackChecks: Check[] = [
  noSplitBrain(oneManagementVm),
  noPrimaryWithoutQuorum({
    statement: 'When quorum is lost, the management VM stops within the limit and does not run on any node.',
    what: 'the management VM',
    holders: vmPrimaries,
  }),
  demotionBeforeTakeover({
    statement:
      'A node that cannot renew the lock stops its copy of the management VM within the limit, and before another node starts one.',
    holders: vmPrimaries,
    writes: zones,
    hurtIsDeaf: true,
  }),
  noDataLoss({
    name: 'no-acknowledged-zone-lost',
    statement: 'At the end, every acknowledged zone exists exactly once, and no refused zone exists.',
    writes: zones,
    readers: () => ['api'],
  }),
  outageWithinLimit({
    statement: 'The API and the web UI respond again within the limit, counted from when the cluster has quorum.',
    doors: managementVm,
    writes: zones,
  }),
  outageWithinLimit({
    name: 'planned-work-interrupts-nobody',
    title: 'No outage during maintenance',
    limit: 'plannedGapMs',
    statement:
      'During migrations of the management VM and host maintenance, no outage of the API or the web UI exceeds the limit.',
    doors: managementVm,
  }),
  noRecoveryOutage({ door: endpoint, doors: managementVm, writes: zones }),
  writeStallWithinLimit({
    statement:
      'While the cluster has quorum and clients are creating zones, the time between acknowledged zones never exceeds the limit.',
    writes: zones,
    endpoints: managementVm,
    nobodyMayServe: view => ({ surely: closed(view), inDoubt: [] }),
  }),
  noSporadicReadErrors({ door: endpoint, doors: managementVm }),
  noSporadicWriteErrors({
    statement: 'While the platform is acknowledging zones, it refuses no request to create one.',
    allWrites: [zones],
    doors: managementVm,
  }),
  {
    ...noNeedlessRestarts({
      statement: 'The management VM restarts at most once per fault.',
      what: 'the management VM',
      answers: startsThatAnswered,
    }),
    unwatched: view =>
      startsThatAnswered(view).length > 0
        ? undefined
        : 'no node has a flight recorder, and the platform does not report its start time',
  },
  businessVmsRunOnce,
  businessVmsByTheirLevel,
  businessVmsAreLeftAlone,
  consistentStatus(views),
  serviceResponds(running),
  consoleAnswersInTime(consoles),
  lostNodesReported(tellers),
  { ...consistentStatus(oneConfiguration), needs: ['zsha-configuration'] },
  noAutomaticFailback({
    statement:
      'The management VM moves only off a node that an injected fault hit, once per fault, and never fails back when that node returns.',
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
  sameOutputAfterRecovery,
  noFailoverDegradation({ doors: managementVm }),
  noLeakedState({
    statement:
      "Each node's firewall, addresses, boot services, clock, power, processes, configuration and folder contents are unchanged, and Haywire left nothing behind.",
    sections: { configuration: sameList('the configuration') },
  }),
  { ...noLogErrors, needs: [...(noLogErrors.needs ?? []), 'ha-logs'] },
  loadHighEnough({
    statement:
      'Zones are acknowledged at the required rate while no fault is active, and the test host is not too overloaded to measure.',
    writes: zones,
    doors: managementVm,
  }),
  consoleAsDocumented,
  guiAsDocumented,
]
