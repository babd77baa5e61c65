// The generic cluster: a system that is defined entirely by its target file.
import { join } from 'node:path'
import { rehearsedLoad, systemWith } from '../contract/system.ts'
import { unprovableChecks } from './bare-endpoints.ts'
import { capabilities } from './capabilities.ts'
import { namingEdits } from './checks/edits.ts'
import { doubtingFlickers } from './checks/flickers.ts'
import { genericChecks } from './checks/index.ts'
import { commandProbes } from './command-endpoints.ts'
import { diagnose } from './diagnosis.ts'
import { probedEndpointsOf } from './probed-endpoints.ts'
import { GenericDriver, RehearsedGenericDriver } from './expectations.ts'
import { killServiceKind } from './faults/kill-service.ts'
import { stopNodeKind } from './faults/stop-node.ts'
import { dropFromPeerKind } from './faults/drop-from-peer.ts'
import { features, merged } from './features.ts'
import { forAny } from './for-any.ts'
import { unmetPreconditions } from './inspections/preconditions.ts'
import { heldLogins } from './login.ts'
import { productLog } from './logs.ts'
import { nodeHealth, nodeState } from './node-health.ts'
import { notedEndpoints, sayEndpoint } from './noted-endpoints.ts'
import { presentation } from './presentation.ts'
import { slowProbes } from './probes.ts'
import { leaderOverlapWarnings } from './quorum/leader-overlap.ts'
import { readings } from './readings.ts'
import { writerOf } from './registers/writer.ts'
import { healthWithReplication } from './replication/expectation.ts'
import { calibrate } from './sampler/calibration.ts'
import { askedStatus, sharedStatus } from './sampler/status.ts'
import { setup } from './setup.ts'
import { genericTargetSchema } from './target-schema.ts'
import type { GenericTarget } from './target.ts'
import { ActiveActive } from './topology/active-active.ts'
import { whyNoStandby } from './topology/standbys.ts'
import { commandsCanFail, doubtingWrites } from './checks/commands-can-fail.ts'
import { plannedCommands } from './planned-commands.ts'

export const generic = systemWith<GenericDriver, GenericTarget>({
  name: 'described',
  checks: [...genericChecks.map(doubtingWrites).map(doubtingFlickers).map(namingEdits), commandsCanFail],
  ...presentation,
  targetSchema: genericTargetSchema,
  setup,
  consoleLook: ':',
  unixLogin: true,
  doors: probedEndpointsOf,
  watch: target => [
    ...slowProbes(target),
    ...commandProbes(target),
    ...features.flatMap(feature => feature.probes?.(target) ?? []),
  ],
  noted: target => ({ doors: notedEndpoints(target), ...merged(feature => feature.noted?.(target)) }),
  observers: parts => features.flatMap(feature => feature.observers?.(parts) ?? []),
  described: ({ nodes, doors: endpoints }) =>
    `${nodes.length} nodes, ${[...new Set(Object.values(endpoints).map(one => sayEndpoint(one, nodes)))].join(', ')}`,
  plannedCommands,
  warnings: (target, needs) => (needs.includes('packet-filter') ? leaderOverlapWarnings(target) : []),
  mayFence: true,
  record: { script: join(import.meta.dirname, 'on-node/flight-look.py'), options: () => ({}) },
  calibrate,
  diagnose,
  nodeHealth,
  unprovableChecks,
  residue: nodeState,
  unmetPreconditions,
  log: productLog,
  readings,
  capabilities: { ...capabilities, ...merged(feature => feature.capabilities) },
  services: ({ onNodes }) => onNodes.services ?? [],
  faults: [stopNodeKind, killServiceKind, dropFromPeerKind, ...features.flatMap(feature => feature.faults ?? [])],
  writer: writerOf,
  held: heldLogins,
  async open({ cluster, story, workload, returnedEarly, isRejoining, sampled }) {
    const status = sampled ? sharedStatus(sampled.facts, sampled.clock) : askedStatus(cluster.access)
    return {
      given: new (cluster.target.activeActive ? ActiveActive : GenericDriver)({
        cluster,
        story,
        workload,
        returnedEarly,
        isRejoining,
        status,
      }),
      health: signal => healthWithReplication(cluster.access, signal, status),
      whyNoStandby: (signal, deletesData) => whyNoStandby(cluster.target, status, signal, deletesData),
      close: async () => undefined,
    }
  },
  forAny,
  rehearse: parts =>
    new (parts.cluster.target.activeActive ? ActiveActive : RehearsedGenericDriver)({
      ...parts,
      workload: rehearsedLoad,
    }),
})
