// Treats the endpoints of all nodes as one service, which is down only while no node serves.
import type { ObservedInterruption } from './observed-outages.ts'
import { mergeWindows, type TimeWindow } from './windows.ts'

export interface NodeService {
  interruptions: ObservedInterruption[]
  /** when the node is not expected to serve; its answers in that time do not count */
  away: TimeWindow[]
}

/** The times in which every node was interrupted or away, and at least one of them interrupted. */
export function whileNoNodeServed(nodes: NodeService[]): ObservedInterruption[] {
  const all = nodes.flatMap(({ interruptions }) => interruptions)
  const down = nodes.map(({ interruptions, away }) => mergeWindows([...interruptions, ...away]))
  const common = down.reduce(overlaps, [{ from: -Infinity, to: Infinity }])
  return common.flatMap(period => {
    const parts = all.filter(part => part.from < period.to && part.to > period.from)
    return mergeWindows(overlaps([period], parts)).map(({ from, to }) => {
      const within = parts.filter(part => part.from < to && part.to > from)
      const countedFrom = within.find(part => part.countedFrom !== undefined && part.from >= from)?.countedFrom
      // A presenter's pauses do not count towards an interruption.
      const pausedMs = Math.min(...within.map(part => part.to - part.from - part.ms))
      return {
        from,
        to,
        latestStart: Math.max(from, ...within.flatMap(part => (part.from <= from ? (part.latestStart ?? []) : []))),
        lastFailure: Math.min(to, ...within.filter(part => part.to >= to).map(part => part.lastFailure ?? to)),
        ms: Math.max(0, to - from - Math.max(0, pausedMs)),
        errorMs: Math.max(...within.map(({ errorMs }) => errorMs)),
        ...(countedFrom === undefined ? {} : { countedFrom }),
      }
    })
  })
}

function overlaps(some: TimeWindow[], others: TimeWindow[]): TimeWindow[] {
  return some.flatMap(one =>
    others.flatMap(other => {
      const both = { from: Math.max(one.from, other.from), to: Math.min(one.to, other.to) }
      return both.to > both.from ? both : []
    }),
  )
}
