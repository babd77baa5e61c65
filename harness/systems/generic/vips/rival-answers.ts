// Finds the times at which two nodes answered ARP requests for the same address.
import type { ScenarioView } from '../../../check.ts'
import { ended, faultsOf } from '../../../checks/analysis/faults.ts'
import { mergeWindows, type TimeWindow } from '../../../checks/analysis/windows.ts'
import type { PrimaryActivity } from '../../../checks/primary/no-split-brain.ts'
import { deposalsOf } from '../../../checks/tolerances/deposed-leader.ts'
import { thawsOf } from '../../../checks/tolerances/thaws.ts'
import { primaries } from '../checks/readings.ts'
import { records } from '../writes.ts'
import { capturesOf, contestedAmong, togetherMs, type Frame, type VipCapture } from './captures.ts'

/** The evidence for the split brain check. */
export function rivalAnswersIn(view: ScenarioView): PrimaryActivity[] {
  return capturesOf(view).map(capture => ({
    what: `both answered ARP requests for ${capture.called}`,
    deeds: rivalriesIn(view, capture).flatMap(frames => frames.map(({ t, owner }) => ({ t, end: t, who: owner }))),
  }))
}

/** The replies of each period in which two nodes kept answering. A handover is over sooner than ARP can resolve. */
export function rivalriesIn(view: ScenarioView, { frames }: VipCapture): Frame[][] {
  const excused = excusedIn(view)
  const replies = frames.filter(
    ({ t, owner, known, kind }) =>
      known && kind === 'reply' && !excused.some(({ node, from, to }) => node === owner && from <= t && t <= to),
  )
  const contested = contestedAmong(replies)
  return mergeWindows(contested.map(({ t }) => ({ from: t, to: t + togetherMs })))
    .map(({ from, to }) => contested.filter(({ t }) => from <= t && t <= to))
    .filter(period => overlapMs(period) > togetherMs)
}

/** When a node's replies prove nothing, or the target file allows them. */
function excusedIn(view: ScenarioView): (TimeWindow & { node: string })[] {
  return [
    // A pulled cable would stop the replies that iptables lets through, and added latency makes old replies look new.
    ...faultsOf(view)
      .filter(({ effect, mechanism }) => effect === 'cut-off' || effect === 'frozen' || mechanism === 'packet-delay')
      .map(fault => ({ node: fault.node, from: fault.began, to: ended(fault) })),
    ...thawsOf(view),
    ...deposalsOf(view, primaries(view), records),
  ]
}

/** The longest time for which two of the nodes were both answering. */
function overlapMs(frames: Frame[]): number {
  const terms = [...Map.groupBy(frames, ({ owner }) => owner).values()].map(own => ({
    from: own[0]?.t ?? 0,
    to: own.at(-1)?.t ?? 0,
  }))
  return Math.max(
    0,
    ...terms.flatMap((a, index) => terms.slice(0, index).map(b => Math.min(a.to, b.to) - Math.max(a.from, b.from))),
  )
}
