// An Expressway cluster is healthy if every peer is connected to all others and has no cluster alarm.
import { healthBy } from '../../../checks/analysis/health.ts'
import { defineHealth } from '../../../checks/analysis/phases.ts'
import type { ConvergenceFacts } from '../../../checks/recovery/cluster-converges.ts'
import type { ConsoleSample } from '../probes/console.ts'
import { complaintOf, consolesOf, gapMs, pagesAreRead, pagesOf, surfacesOf } from './readings.ts'

export const health: ConvergenceFacts<ConsoleSample> = {
  statement:
    'After each heal, all peers are connected and free of cluster alarms within the limit, until the next fault.',
  probe: 'console',
  limitMs: gapMs,
  wrongOn: complaintOf,
  looks: view => ({
    nodes: new Map(consolesOf(view).map(({ node, readings }) => [node, readings])),
    odd: (pagesAreRead(view) ? surfacesOf(view) : consolesOf(view)).flatMap(({ odd }) => odd),
    others: (pagesAreRead(view) ? pagesOf(view) : []).map(({ node, name, readings }) => ({
      absent: `${name} did not answer`,
      places: [readings],
      limitMs: gapMs,
      objections: readings.flatMap(({ t, end, value }) => (value ? [{ t, end, why: complaintOf(node, value) }] : [])),
    })),
  }),
}

defineHealth('expressway', view => healthBy(health, view))
