// Defects that a runner can easily let pass: by leaving out a check, by healing early, or by excusing too much.
import { plainCase, plainTiming, type Case } from '../case.ts'
import type { Defect } from '../cluster/defects.ts'

const neverFailsOver: Defect = { kind: 'never-fails-over', phase: 'failing-over', afterMs: 0 }
const promotesItself: Defect = { kind: 'promotes-itself-in-partition', phase: 'degraded', afterMs: 20_000 }
const slowRejoin = { ...plainTiming, rejoinMs: 70_000 }

export const knownCases: Record<string, Case> = {
  'writes fail at times after a hung service has recovered': plainCase('any/primary-services-hung', {
    defect: { kind: 'sporadic-write-errors', phase: 'recovered', afterMs: 0 },
  }),
  'a third of the writes stay slow after recovery': plainCase('any/primary-power-loss', {
    defect: { kind: 'slow-writes', phase: 'recovered', afterMs: 0 },
  }),
  'a write that was sent to the partitioned primary is acknowledged, and then lost': plainCase(
    'any/primary-partitioned',
    {
      claims: 'read-only-successor',
      guarantees: ['no-automatic-failback'],
      defect: { kind: 'loses-a-write', phase: 'degraded', afterMs: 0 },
    },
  ),
  'a killed service causes no failover': plainCase('any/primary-services-killed', {
    topology: 'pair',
    defect: neverFailsOver,
  }),
  'a hung service causes no failover': plainCase('any/primary-services-hung', { defect: neverFailsOver }),
  'a node that steps down slowly promotes itself afterwards': plainCase('any/site-partition', {
    topology: 'active-active',
    timing: { ...plainTiming, demotionMs: 30_000 },
    limits: { outage: 65_000, demotion: 34_000 },
    defect: { ...promotesItself, lengthMs: 6000 },
  }),
  'a partitioned node promotes itself again after 20 s': plainCase('any/primary-partitioned', {
    timing: { ...plainTiming, failoverMs: 12_000 },
    defect: promotesItself,
  }),
  'a minority promotes itself again after a slow failover, with --strict': plainCase('any/primary-in-minority', {
    timing: { ...plainTiming, failoverMs: 45_000 },
    strict: true,
    defect: promotesItself,
  }),
  'a standby follows nobody after a failover of 20 s': plainCase('any/primary-power-loss', {
    timing: { ...plainTiming, failoverMs: 20_000 },
    defect: { kind: 'standby-follows-nobody', phase: 'degraded', afterMs: 0 },
  }),
  'a standby stops replicating while another node rejoins': plainCase('any/primary-power-loss', {
    timing: slowRejoin,
    defect: { kind: 'bystander-stops-replicating', phase: 'rejoining', afterMs: 10_000, lengthMs: 50_000 },
  }),
  'a standby stops replicating while an upgraded node rejoins': plainCase('any/upgrade', {
    timing: { ...plainTiming, rejoinMs: 20_000 },
    defect: { kind: 'bystander-stops-replicating', phase: 'rejoining', turn: 0, afterMs: 8000, lengthMs: 5000 },
  }),
  'a node relapses between two steps of a rolling upgrade': plainCase('any/upgrade', {
    defect: { kind: 'relapse', phase: 'recovered', node: 2, turn: 0, afterMs: 18_000, lengthMs: 5000 },
  }),
  'a standby follows nobody while the primary has a slow disk': plainCase('any/disk-latency', {
    defect: { kind: 'standby-follows-nobody', phase: 'degraded', afterMs: 0 },
  }),
  'the successor of a hung service stops serving before the heal': plainCase('any/primary-services-hung', {
    defect: { kind: 'second-outage', phase: 'degraded', afterMs: 8000, lengthMs: 6000 },
  }),
  'a standby stops replicating just after link flaps on the primary': plainCase('any/link-flaps', {
    defect: { kind: 'bystander-stops-replicating', phase: 'recovered', afterMs: 7000, lengthMs: 25_000 },
  }),
  'a standby refuses clients long after the failover': plainCase('any/late-rejoin', {
    endpoints: 'per-node',
    defect: { kind: 'bystander-stops-serving', phase: 'degraded', afterMs: 20_000, lengthMs: 15_000 },
  }),
}
