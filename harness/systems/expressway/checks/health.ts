// An Expressway cluster is healthy if every peer is connected to all others and has no cluster alarm.
import { healthBy } from '../../../checks/analysis/health.ts'
import { defineHealth } from '../../../checks/analysis/phases.ts'
import type { ConvergenceFacts } from '../../../checks/recovery/cluster-converges.ts'
import type { ConsoleSample } from '../probes/console.ts'
import { lacks } from '../../../checks/analysis/evidence.ts'
import type { ScenarioView } from '../../../check.ts'
import type { Problem } from '../../../checks/analysis/samples.ts'
import { complaintOf, consolesOf, factsBehind, gapMs, pagesAreRead, pagesOf, type PeerSurface } from './readings.ts'

export const health: ConvergenceFacts<ConsoleSample> = {
  statement:
    'After each heal, all peers are connected and free of cluster alarms within the limit, until the next fault.',
  probe: 'console',
  limitMs: gapMs,
  wrongOn: problemOf,
  looks(view) {
    const consoles = consolesOf(view).map(surface => checkedPart(view, surface, 'console'))
    const pages = (pagesAreRead(view) ? pagesOf(view) : []).map(surface => checkedPart(view, surface, 'page'))
    return {
      nodes: new Map(consoles.map(({ node, readings }) => [node, readings])),
      odd: [...consoles, ...pages].flatMap(({ odd }) => odd),
      others: pages.map(({ node, name, readings }) => ({
        absent: `${name} did not answer`,
        places: [readings],
        limitMs: gapMs,
        objections: readings.flatMap(({ t, end, value }) => {
          const why = value ? problemOf(node, value) : null
          return why === null ? [] : [{ t, end, why }]
        }),
      })),
    }
  },
}

defineHealth('expressway', view => healthBy(health, view))

/** A sample with an unreadable part can show trouble, but not health. */
function problemOf(node: string, sample: ConsoleSample | undefined): Problem {
  return complaintOf(node, sample) ?? (sample?.unread?.length ? null : undefined)
}

/** A part that is not checked is not missing. */
function checkedPart(view: ScenarioView, surface: PeerSurface, probe: 'console' | 'page'): PeerSurface {
  const readings = surface.readings.map(reading => {
    const { value } = reading
    const unread = value?.unread?.filter(part => !factsBehind[probe][part].some(fact => lacks(view, fact)))
    return value && unread ? { ...reading, value: { ...value, unread } } : reading
  })
  return { ...surface, readings }
}
