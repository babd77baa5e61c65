// The checks for ZStack's management-node HA. Most are the standard checks, configured for this product.
import type { Check, Rule } from '../../../check.ts'
import { clusterConverges } from '../../../checks/recovery/cluster-converges.ts'
import { withoutMajority } from '../../../checks/analysis/majority.ts'
import { sameList } from '../../../checks/recovery/no-leaked-state.ts'
import { consistentStatus } from '../../../checks/status/consistent-status.ts'
import { zones } from '../workload/writes.ts'
import { closed, managementVm } from './endpoints.ts'
import { withGossipRetries } from './gossip-retries.ts'
import { oneConfiguration } from './one-configuration.ts'
import { oneManagementVm } from './one-vm.ts'
import { startsThatAnswered, vmPrimaries } from './readings.ts'
import { consoles, running, tellers } from './status-accuracy.ts'
import { views } from './views.ts'
import { health } from './health.ts'
import { differing, generalChecks } from '../../../checks/general.ts'
import { always, never, servesCleanly, hasSurvivorsOfNodeLoss } from '../../../checks/rules.ts'
import { businessVmsKeepTheirDisks } from './business-vms-keep-their-disks.ts'
import { noMaintenanceOutage } from './no-maintenance-outage.ts'
import { businessVmsRunOnce } from './business-vms-run-once.ts'
import { businessVmsAreLeftAlone } from './business-vms-are-left-alone.ts'
import { businessVmsByTheirLevel } from './business-vms-by-their-level.ts'
import { storedId } from '../../../history/stored-ids.ts'

const endpoint = "the management VM's address"

const withoutFlaps: Rule = facts => servesCleanly(facts) && facts.failure !== 'blips'
const onIntactNetwork = differing({ judges: facts => withoutFlaps(facts) && facts.failure !== 'partition' })

const general = generalChecks({
  endpoint,
  endpoints: managementVm,
  writes: zones,
  noSplitBrain: oneManagementVm,
  noPrimaryWithoutQuorum: {
    statement: 'When quorum is lost, the management VM stops within the limit and does not run on any node.',
    what: 'the management VM',
    holders: vmPrimaries,
    ...differing({ judges: never }),
  },
  demotionBeforeTakeover: {
    statement:
      'A node that cannot renew the lock stops its copy of the management VM within the limit, and before another node starts one.',
    holders: vmPrimaries,
    hurtIsDeaf: true,
  },
  noDataLoss: {
    name: storedId('check', 'no-data-loss', 'zstack'),
    statement: 'At the end, every acknowledged zone exists exactly once, and no refused zone exists.',
    readers: () => ['api'],
  },
  contentIsIntact: { readers: () => ['api'] },
  failedWritesWorkWhenRepeated: {},
  // The platform looks up an unknown session in its database (AccountManagerImpl.java, zstackio/zstack).
  loginSurvives: differing({ needs: ['workload'] }),
  outageWithinLimit: {
    statement: 'The API and the web UI respond again within the limit, counted from when the cluster has quorum.',
    writes: zones,
  },
  noRecoveryOutage: { writes: zones },
  writeStallWithinLimit: {
    statement:
      'While the cluster has quorum and clients are creating zones, the time between acknowledged zones never exceeds the limit.',
    nobodyMayServe: view => ({ surely: closed(view), inDoubt: [] }),
  },
  noReadOutage: {
    door: endpoint,
    ...differing({ statement: 'The API and the web UI keep responding during the fault: no gap exceeds the limit.' }),
  },
  noSporadicReadErrors: onIntactNetwork,
  noSporadicWriteErrors: {
    statement: 'While the platform is acknowledging zones, it refuses no request to create one.',
    allWrites: [zones],
    ...onIntactNetwork,
  },
  noNeedlessRestarts: {
    statement: 'The management VM restarts at most once per fault.',
    what: 'the management VM',
    answers: startsThatAnswered,
    ...differing({
      judges: withoutFlaps,
      unwatched: view =>
        startsThatAnswered(view).length > 0
          ? undefined
          : 'no node has a flight recorder, and the platform does not report its start time',
    }),
  },
  consistentStatus: { ...views, adapt: withGossipRetries },
  serviceResponds: { ...running, ...differing({ judges: withoutFlaps }) },
  consoleAnswersInTime: { ...consoles, ...onIntactNetwork },
  lostNodesReported: {
    ...tellers,
    ...differing({ judges: facts => hasSurvivorsOfNodeLoss({ ...facts, duringUpgrade: false }) }),
  },
  noAutomaticFailback: {
    statement:
      'The management VM moves only off a node that an injected fault hit, once per fault, and never fails back when that node returns.',
    holder: "management VM's node",
    stays: 'where the management VM runs',
    what: 'the management VM',
    node: 'node',
    holders: vmPrimaries,
    idle: withoutMajority,
  },
  clusterConverges: clusterConverges(health),
  survivorsAnswer: differing({ judges: hasSurvivorsOfNodeLoss }),
  serviceClockIsRight: { migration: 'migrate', ...differing({ judges: always, required: 'always' }) },
  sameOutputAfterRecovery: {},
  noLeakedState: {
    statement:
      "Each node's firewall, addresses, boot services, clock, power, processes, configuration and folder contents are unchanged, and Haywire left nothing behind.",
    sections: { configuration: sameList('the configuration') },
  },
  noLogErrors: { adapt: check => ({ ...check, needs: [...(check.needs ?? []), 'ha-logs'] }) },
  loadHighEnough: {
    statement:
      'Zones are acknowledged at the required rate while no fault is active, and the test host is not too overloaded to measure.',
  },
  consoleAsDocumented: {},
  guiAsDocumented: {},
})

export const zstackChecks: Check[] = [
  ...general,
  noMaintenanceOutage,
  businessVmsRunOnce,
  businessVmsByTheirLevel,
  businessVmsAreLeftAlone,
  businessVmsKeepTheirDisks,
  { ...consistentStatus(oneConfiguration), topic: 'configuration drift', judges: never, needs: ['zsha-configuration'] },
]
