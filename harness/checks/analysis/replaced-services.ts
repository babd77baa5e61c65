// Once another node has taken over from a killed or hung service, that fault no longer excuses failed requests.
import type { ScenarioView } from '../../check.ts'
import { settlesMs } from '../tolerances/outages.ts'
import { healBegan, isKillOrHang, isUnsettled } from './faults.ts'
import { noticeMs } from './health.ts'
import { healthOf, timelineOf } from './phases.ts'
import { primariesAt } from './primaries-at.ts'
import { runsOf, takenIn, type Sample } from './samples.ts'
import { without, type TimeWindow } from './windows.ts'

/** From each such takeover until the heal. None of them concerns requests to the faulted node itself. */
export function whileServiceIsReplaced(view: ScenarioView, askedNode: string | undefined): TimeWindow[] {
  if (isUnsettled(view)) return []
  const { nodes, primaries } = healthOf(view)
  return timelineOf(view).phases.flatMap(({ name, from, to, episode }) => {
    if (name !== 'failed-over' || !episode?.faults.every(isKillOrHang)) return []
    const faulted = [...episode.faults, ...episode.fencings].map(({ node }) => node)
    const former = primariesAt(view, episode.requested)
    if (former.length === 0 || former.some(node => !faulted.includes(node))) return []
    if (faulted.some(node => node === askedNode)) return []
    // The service may be restarted before the heal, and then rejoin or take its role back. Other checks judge that.
    const returns = faulted
      .flatMap(node => [nodes.get(node) ?? [], primaries.get(node) ?? []])
      .flatMap(samples => returnsIn(takenIn({ from: episode.requested, to: episode.healed }, samples)))
      .map(t => ({ from: t - noticeMs, to: t + noticeMs }))
    const window = { from: from + settlesMs, to: Math.min(to, ...episode.faults.map(healBegan)) - settlesMs }
    return window.from < window.to ? without(window, returns) : []
  })
}

/** When the samples became good again. */
function returnsIn(samples: Sample[]): number[] {
  const lost = samples.find(({ state }) => state !== 'good')?.t ?? Infinity
  const later = samples.filter(({ t }) => t > lost)
  return runsOf(later, 'good').map(({ from }) => from)
}
